import type { Fault, Rule } from '../Rule.ts';
import { code, MESSAGE_MAX, plain } from '../wording.ts';
import { gatewayFailure, listenerFailure } from '../../gateway/reportedStatus.ts';
import type { GatewaySubject } from '../GatewaySubject.ts';
import { timeOf } from '../times.ts';

/** The time that a real cluster has to give a Gateway its Pods and its address. */
const PROGRAMMED_S = 300;

interface Failure {
  readonly reason?: string;
  readonly message?: string;
}

const quoted = ({ message, reason }: Failure): string =>
  plain((message || reason || '').replace(/\.$/, ''), MESSAGE_MAX);

function ofGateway(failure: Failure): Fault {
  const why = quoted(failure);
  const says = {
    en: `**The Gateway is not accepting requests.** ${why}.`,
    ko: `**Gateway가 요청을 받지 않습니다.** ${why}`,
  };
  return { field: ['spec', ...(failure.reason?.includes('Address') ? ['addresses'] : [])], says };
}

function ofListener(listener: string, index: number, failure: Failure): Fault {
  const [name, why] = [code(listener), quoted(failure)];
  const says = {
    en: `**The listener ${name} is not accepting requests.** ${why}.`,
    ko: `**리스너 ${name}[은/는] 요청을 받지 않습니다.** ${why}`,
  };
  return { field: ['spec', 'listeners', index], says };
}

/** Returns what the controller of a real cluster has refused. */
function reportedFaults({ object, evidence }: GatewaySubject): readonly Fault[] {
  const listeners = object.spec.listeners.flatMap(({ name }, i) => {
    const failure = listenerFailure(object, name);
    return failure ? ofListener(name, i, failure) : [];
  });
  if (listeners.length > 0) return listeners;
  const refused = gatewayFailure(object);
  if (refused) return [ofGateway(refused)];
  const unready = gatewayFailure(object, 'Programmed');
  const hasLasted = unready && evidence.hasPassed(timeOf(unready.lastTransitionTime), PROGRAMMED_S);
  return hasLasted ? [ofGateway(unready)] : [];
}

/** The controller refuses a Gateway or a listener for a reason that no other rule has. */
export const gatewayNotAccepted: Rule<'gateway'> = {
  id: 'gateway-not-accepted',
  of: 'gateway',
  find(gateway) {
    const { checked, references, object, evidence } = gateway;
    if (!checked) return evidence.isReal ? reportedFaults(gateway) : [];
    const unusable = object.status?.conditions?.find((c) => c.reason === 'AddressNotUsable');
    const accepted = checked.accepted ?? unusable;
    if (accepted && accepted.reason !== 'ListenersNotValid') return [ofGateway(accepted)];
    return checked.listeners.flatMap((l, i) => {
      const hasSecrets = references.some(({ field }) => field[2] === i);
      const failure = l.accepted ?? (l.serves || hasSecrets ? undefined : l.resolvedRefs);
      return failure && failure !== l.conflicted ? ofListener(l.listener.name, i, failure) : [];
    });
  },
};
