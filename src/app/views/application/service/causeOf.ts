import type { Stop } from '../../../../protocol/journey.ts';
import { isFailure } from '../../../../protocol/outcome.ts';
import type { Finding } from '../../../../protocol/problems.ts';
import type { CallerId, ServiceAccess } from '../../../../protocol/serviceAccess.ts';
import type { KeyAfter } from '../../../base/kit/translate.ts';
import { isAbout } from '../../../base/stores/problemKey.ts';

/** Why a way into a Service does not work. Its texts are `cause.ID` and `effect.ID`. */
export interface Cause {
  readonly id: KeyAfter<'serviceAccess:cause.'>;
  readonly values?: Readonly<Record<string, string | number>>;
  /** The port on which the Pod listens instead is only assumed. */
  readonly isAssumed?: boolean;
  /** The stop of a request, whose sentence replaces the cause's own. */
  readonly stop?: Stop | undefined;
}

function causeInPods({
  backends,
  selector,
  elsewhere,
  ports,
  portIndex,
  type,
}: ServiceAccess): Cause | undefined {
  if (backends.length === 0) {
    if (elsewhere.length > 0) return undefined;
    return {
      id: selector.length > 0 ? 'selector' : 'noEndpoints',
      values: { selector: selector.join(',') },
    };
  }
  const ready = backends.filter(({ isReady }) => isReady);
  const wrong =
    ready.length > 0
      ? ready.find(({ fit }) => fit === 'misses' || fit === 'loopback')
      : backends.find(({ fit }) => fit === 'loopback');
  if (!wrong) return ready.length > 0 ? undefined : { id: 'unready' };
  const { target, socket, fit, pod } = wrong;
  const values = { target, owner: socket?.owner ?? pod.workload, socket: socket?.port ?? 0 };
  if (fit === 'loopback') return { id: 'loopback', values };
  if (target === 0)
    return { id: 'targetName', values: { name: ports[portIndex]?.targetPort ?? '' } };
  if (ready.some((backend) => backend.fit === 'fits')) return { id: 'somePods', values };
  if (!socket) return { id: 'noSocket', values };
  return {
    id: type === 'Headless' ? 'headlessPort' : 'targetPort',
    values,
    isAssumed: socket.isAssumed,
  };
}

function causeInDoors({ callers, ports, portIndex, type }: ServiceAccess): Cause | undefined {
  const { client, entrance, visitor } = callers;
  const port = ports[portIndex]?.port ?? 0;
  if (client?.misses) return { id: 'port', values: { port, called: client.port } };
  if (entrance?.hasController === false)
    return { id: 'noController', values: { kind: entrance.kind } };
  if (entrance?.misses)
    return {
      id: 'backendPort',
      values: { port, called: entrance.backendPort, kind: entrance.kind },
    };
  return type === 'LoadBalancer' && !visitor ? { id: 'pending' } : undefined;
}

/** Returns the callers whose requests did not reach a server, from the outermost one. */
export function failedCallers({ callers }: ServiceAccess): readonly CallerId[] {
  return (Object.keys(callers) as CallerId[]).filter(
    (id) => callers[id]?.result?.hasArrived === false,
  );
}

function causeInRequests(access: ServiceAccess): Cause | undefined {
  const [id] = failedCallers(access);
  if (!id) return undefined;
  const { lastStop: stop, outcome } = access.callers[id]!.result!;
  if (stop?.gate) {
    const drops = stop.code === 'gate.dropsDns' ? 'dns' : stop.gate.direction;
    return { id: `${drops}Policy`, values: stop.params };
  }
  if (id === 'forward' && outcome === 'refused')
    return { id: 'forward', values: { target: access.callers.forward!.podPort } };
  if (id === 'visitor' && access.fields.includes('loadBalancerSourceRanges'))
    return { id: 'sourceRanges' };
  return { id: id === 'entrance' ? 'entrance' : 'network', stop };
}

function causeInServer({ callers }: ServiceAccess): Cause | undefined {
  const status = Object.values(callers)
    .map((caller) => caller?.result?.status)
    .find((each) => each && isFailure(each));
  return status ? { id: 'status', values: { status } } : undefined;
}

/** Returns the cause that stops the most callers: in the Pods, else at a door, else on a request's way. */
export function causeOf(access: ServiceAccess): Cause | undefined {
  return (
    causeInPods(access) ?? causeInDoors(access) ?? causeInRequests(access) ?? causeInServer(access)
  );
}

/** Returns the detected problem that has the same cause, because it comes with a fix. */
export function problemFor(
  access: ServiceAccess,
  cause: Cause,
  problems: readonly Finding[],
): Finding | undefined {
  const { key, backends, callers, portIndex } = access;
  const isOwn = (problem: Finding): boolean => isAbout(problem, key) || problem.other === key;
  const isOfPods = ({ pods }: Finding): boolean =>
    backends.some(({ pod }) => pods.includes(pod.key));
  const isOfEntrance = ({ object }: Finding): boolean =>
    callers.entrance?.objects.includes(object) === true;
  const own = (prefix: string) => (problem: Finding) =>
    problem.id.startsWith(prefix) && isOwn(problem);
  const isOfTarget = (problem: Finding): boolean =>
    own('target-port')(problem) && (problem.object !== key || problem.field[2] === portIndex);
  const tests: Partial<Record<Cause['id'], (problem: Finding) => boolean>> = {
    selector: own('selector'),
    unready: isOfPods,
    loopback: own('listens-on-loopback'),
    targetName: isOfTarget,
    targetPort: isOfTarget,
    noSocket: isOfTarget,
    noController: (problem) =>
      problem.id.includes('gateway') || problem.id === 'ingress-no-controller'
        ? isOfEntrance(problem)
        : false,
    backendPort: (problem) => isOfEntrance(problem) && isOwn(problem),
    entrance: isOfEntrance,
    pending: own('load-balancer'),
    ingressPolicy: own('policy'),
    egressPolicy: own('policy'),
  };
  return problems.find((problem) => tests[cause.id]?.(problem));
}
