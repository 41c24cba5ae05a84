import type { Fault, Rule } from '../Rule.ts';
import { code, plain } from '../wording.ts';

const MESSAGE_MAX = 140;

/** The controller refuses a Gateway or a listener for a reason that no other rule has. */
export const gatewayNotAccepted: Rule<'gateway'> = {
  id: 'gateway-not-accepted',
  of: 'gateway',
  find({ checked, references, object }) {
    if (!checked) return [];
    const { listeners } = checked;
    const unusable = object.status?.conditions?.find((c) => c.reason === 'AddressNotUsable');
    const accepted = checked.accepted ?? unusable;
    if (accepted && accepted.reason !== 'ListenersNotValid') {
      const why = plain(accepted.message ?? '', MESSAGE_MAX);
      const says = {
        en: `**The Gateway takes no requests.** ${why}.`,
        ko: `**Gateway가 요청을 받지 않습니다.** ${why}`,
      };
      const where = accepted.reason?.includes('Address') ? ['addresses'] : [];
      return [{ field: ['spec', ...where], says }];
    }
    return listeners.flatMap((l, i): readonly Fault[] => {
      const hasSecrets = references.some(({ field }) => field[2] === i);
      const failure = l.accepted ?? (l.serves || hasSecrets ? undefined : l.resolvedRefs);
      if (!failure || failure === l.conflicted) return [];
      const [name, why] = [code(l.listener.name), plain(failure.message, MESSAGE_MAX)];
      const says = {
        en: `**The listener ${name} takes no requests.** ${why}.`,
        ko: `**리스너 ${name}[은/는] 요청을 받지 않습니다.** ${why}`,
      };
      return [{ field: ['spec', 'listeners', i], says }];
    });
  },
};
