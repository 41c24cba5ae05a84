import type { Pod, PodSpec } from '../../../engine/api/core/pod/fields.ts';
import { ownCodeOf } from '../../../engine/api/core/pod/ownCode.ts';
import { standInText } from '../../../engine/api/core/pod/standIn.ts';
import { asksForStandIn } from '../../../engine/api/core/pod/imageDescription.ts';
import type { Service } from '../../../engine/api/core/service/fields.ts';
import { hasLabels } from '../../../engine/api/helpers/labelSelector.ts';
import { containersOf } from '../../../engine/runtime/calls/podSources.ts';
import { isServerPort } from '../../../engine/runtime/calls/protocols.ts';
import { imageOf } from '../../../engine/runtime/images/imageOf.ts';
import { isSystemImage } from '../../../engine/runtime/Programs.ts';
import type { FieldPath, Worded } from '../../../protocol/problems.ts';
import type { PodSocket } from '../../read/Internals.ts';
import { setField } from './actions.ts';
import { endings } from './endings.ts';
import { unreadyContainers } from './probes.ts';
import type { Action } from './Rule.ts';
import type { ServiceSubject } from './ServiceSubject.ts';
import { lockedOut } from './storage/lockedOut.ts';
import type { WorkloadSubject } from './WorkloadSubject.ts';
import { isReady } from './WorkloadSubject.ts';
import { hasUnknownPorts } from '../../../engine/runtime/programs/listenSettings.ts';

/** A TCP port of a Service that kube-proxy translates. */
interface TargetPort {
  readonly target: number | string;
  readonly field: FieldPath;
}

/** A running Pod, in place of all Pods of its workload, with its open ports. */
export interface Listener {
  readonly workload: WorkloadSubject;
  readonly pod: Pod;
  readonly sockets: readonly PodSocket[];
}

export function targetPorts({ spec, isProxied }: ServiceSubject): readonly TargetPort[] {
  return (isProxied ? (spec.ports ?? []) : []).flatMap(({ protocol, port = 0, targetPort }, i) =>
    protocol === 'TCP'
      ? { target: targetPort ?? port, field: ['spec', 'ports', i, 'targetPort'] }
      : [],
  );
}

/** Returns the ports that the containers of a Pod declare. */
export function declaredPorts(spec: PodSpec = {}) {
  return containersOf(spec).flatMap(({ container }) => container.ports ?? []);
}

/** Returns the number of a target port in a Pod. */
export function numberIn({ spec }: Pod, target: number | string): number | undefined {
  if (typeof target === 'number') return target;
  return declaredPorts(spec).find(({ name }) => name === target)?.containerPort;
}

/** Says what is known in place of "does not listen", if a Pod's ports are only assumed from its spec. */
export function declaredInstead({ workload, pod }: Omit<Listener, 'sockets'>): Worded | undefined {
  const assumed = workload.evidence.socketsOf(pod).filter((s) => s.isOnlyDeclared);
  if (!assumed[0]) return undefined;
  const { container } = assumed[0];
  const ports = assumed.flatMap((s) => (s.container === container ? s.port : [])).join(', ');
  return {
    en: `${container} declares ${ports}`,
    ko: `${container}에 선언된 포트는 ${ports}입니다`,
  };
}

/** Follows a sentence that sets a port against `declaredInstead`. */
export const ONE_IS_WRONG: Worded = {
  en: 'One of the two is wrong: check which port the program listens on.',
  ko: '둘 중 하나가 잘못되었으니 프로그램이 실제로 리슨하는 포트를 확인하세요.',
};

/** Returns a button that changes a target port. */
export function setTarget(service: string, field: FieldPath, port: number | string): Action {
  const button = { en: `Set targetPort to ${port}`, ko: `targetPort ${port}[으로/로] 바꾸기` };
  return setField(button, service, field, port);
}

/** Returns the containers of whose programs the engine knows no port. */
export function withUnknownPorts({ pod, sockets }: Listener) {
  return (pod.spec?.containers ?? []).filter((container) => {
    const { name = '', image: imageName = '' } = container;
    const image = imageOf(imageName);
    if (asksForStandIn(standInText(pod.metadata?.annotations, name))) return false;
    const isGuessed =
      image.base === 'unknown' ||
      image.sockets === 'declared' ||
      ownCodeOf(container) !== undefined;
    return (
      isSystemImage(image) ||
      hasUnknownPorts(image) ||
      (isGuessed && !sockets.some((s) => s.container === name))
    );
  });
}

/**
 * Returns whether the first container is a known web server, and no Service leads to the port that
 * it declares. A Service is then most likely meant for it, and not for a sidecar with unknown ports.
 */
function hasUnreachedServer({
  workload: { evidence, namespace },
  pod,
  sockets,
}: Listener): boolean {
  const { name, ports = [] } = pod.spec?.containers?.[0] ?? {};
  const open = sockets
    .filter((s) => s.container === name && s.program !== 'stand-in' && !s.loopback)
    .map((s) => s.port);
  if (open.some(isServerPort) || !ports.some((p) => open.includes(p.containerPort ?? 0)))
    return false;
  return !evidence
    .list<Service>('Service', namespace)
    .filter(({ spec }) => spec?.selector && hasLabels(spec.selector, pod.metadata?.labels))
    .flatMap(({ spec }) => spec?.ports ?? [])
    .some(({ targetPort = 0 }) => open.includes(numberIn(pod, targetPort) ?? 0));
}

/** Returns a Pod of a workload that `counts` accepts, if its containers keep running. */
export function listenerOf(
  s: ServiceSubject,
  workload: WorkloadSubject,
  counts: (pod: Pod) => boolean,
): Listener | undefined {
  const ending = new Set([...endings(workload), ...lockedOut(workload)].map((e) => e.pod));
  const pod = workload.pods.find(
    (p) => counts(p) && !ending.has(p) && hasLabels(s.selector, p.metadata?.labels),
  );
  // The status is up to a second older than the sockets.
  const isRunning = pod?.status?.containerStatuses?.every(
    ({ containerID }) => s.evidence.containerOf(pod, containerID)?.isRunning,
  );
  return pod && isRunning ? { workload, pod, sockets: s.evidence.socketsOf(pod) } : undefined;
}

/** Returns whether a Pod has opened its ports: it is ready, or keeps answering its probe with an error. */
function hasStarted(w: WorkloadSubject, pod: Pod): boolean {
  return isReady(pod) || unreadyContainers(w).some((c) => c.pod === pod && c.isAnswered);
}

/** Returns a Pod of each workload behind a Service; none if the ports of one are not known. */
export function listenersOf(s: ServiceSubject): readonly Listener[] {
  const active = s.workloads.filter((w) => w.pods.length > 0 && !w.isJob);
  const all = active.flatMap((w) => listenerOf(s, w, (pod) => hasStarted(w, pod)) ?? []);
  const isUnknown = (l: Listener): boolean => {
    const unknown = withUnknownPorts(l);
    if (unknown.some(({ image = '' }) => isSystemImage(imageOf(image)))) return true;
    return unknown.length > 0 && !hasUnreachedServer(l);
  };
  return all.length < active.length || all.some(isUnknown) ? [] : all;
}
