import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import type { AppEndpoint } from '../../../protocol/application.ts';
import type { AccessBackend } from '../../../protocol/serviceAccess.ts';
import { targetPortsIn } from '../../read/targetPortsIn.ts';
import { accessPod, type ShownPort } from './ShownPort.ts';

const DRAWN_MAX = 2;

function socketFor(
  { index, port, service, observed }: ShownPort,
  pod: Pod,
  target: number,
): AccessBackend['socket'] {
  const { internals } = index;
  const first = pod.spec?.containers?.[0]?.name ?? '';
  const plain = { port: target, loopback: false, owner: first, isAssumed: false };
  if (port && port.protocol !== 'TCP')
    return internals?.networkOf(pod)?.udpPorts.includes(target) ? plain : undefined;
  const sockets = index.socketsOf(pod).filter((socket) => socket.isOpen);
  const exact = sockets.find((socket) => socket.port === target);
  const isAssumed = (number: number): boolean => observed?.assumesPort(pod, number) === true;
  if (!exact && target > 0 && isAssumed(target)) return { ...plain, isAssumed: true };
  const used = targetPortsIn(service.spec ?? {}, pod);
  const found = exact ?? sockets.find((socket) => !used.includes(socket.port)) ?? sockets[0];
  if (!found) return undefined;
  const { loopback, container: owner } = found;
  const isInDoubt = !exact && found.isOnlyDeclared === true;
  return { port: found.port, loopback, owner, isAssumed: isInDoubt || isAssumed(found.port) };
}

function targetOf(
  { index, service, facts, ports, port }: ShownPort,
  pod: Pod,
  endpoint: AppEndpoint,
): number {
  if (!port) return index.socketsOf(pod)[0]?.port ?? 80;
  const at = ports.indexOf(port);
  // Without a selector, the EndpointSlice decides and targetPort is ignored.
  if (facts.selector.length === 0) return endpoint.ports[at] ?? 0;
  return targetPortsIn({ ports: service.spec!.ports!.slice(at, at + 1) }, pod)[0] ?? 0;
}

/** Returns every Pod behind a port. `calledPort` replaces the targetPort, which a headless Service does not apply. */
export function backendsOf(shown: ShownPort, calledPort?: number): readonly AccessBackend[] {
  const { index, facts, port } = shown;
  const seesSockets = index.internals !== undefined && (port?.protocol ?? 'TCP') === 'TCP';
  return facts.endpoints.map((endpoint) => {
    const pod = index.objects.get(endpoint.pod) as Pod;
    const target = calledPort ?? targetOf(shown, pod, endpoint);
    const socket = socketFor(shown, pod, target);
    const isReady = endpoint.ready || (target === 0 && index.isServing(pod));
    const ports = pod.spec?.containers?.flatMap((container) => container.ports ?? []) ?? [];
    const declared = ports.length === 1 ? ports[0]!.containerPort : undefined;
    const backend = { pod: accessPod(index, pod), count: 1, isReady, target, declared, socket };
    if (socket?.port === target) return { ...backend, fit: socket.loopback ? 'loopback' : 'fits' };
    const isSilent = seesSockets && isReady && index.internals?.networkOf(pod) !== undefined;
    return { ...backend, fit: target === 0 || socket || isSilent ? 'misses' : 'unknown' };
  });
}

/** Groups equal Pods, and chooses the groups that are drawn. A broken Pod that gets requests is never left out. */
export function drawnBackends(
  all: readonly AccessBackend[],
  forwardedPod: string | undefined,
): readonly AccessBackend[] {
  const forwarded = all.filter(({ pod }) => pod.key === forwardedPod);
  const others = all.filter(({ pod }) => pod.key !== forwardedPod);
  if (all.length <= DRAWN_MAX) return [...others, ...forwarded];
  const groups = new Map<string, AccessBackend>();
  for (const backend of others) {
    const { pod, isReady, target, socket } = backend;
    const look = JSON.stringify([pod.workload, pod.condition, isReady, target, socket]);
    const group = groups.get(look);
    groups.set(look, group ? { ...group, count: group.count + 1 } : backend);
  }
  const rank = ({ isReady, fit }: AccessBackend): number => (isReady ? Number(fit === 'fits') : 2);
  const ranked = [...groups.values()].sort((a, b) => rank(a) - rank(b));
  return [...ranked.slice(0, DRAWN_MAX - forwarded.length), ...forwarded];
}
