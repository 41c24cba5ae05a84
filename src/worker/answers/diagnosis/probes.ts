import type { Probe } from '../../../engine/api/core/pod/containerFields.ts';
import { secondsToFail } from '../../../engine/api/core/pod/startNote.ts';
import { limitCores } from '../../../engine/runtime/usage/cpuTime.ts';
import type { Worded } from '../../../protocol/problems.ts';
import { GO_TO_PROBE } from './actions.ts';
import { needs } from './calls.ts';
import { endings, endingsBy, probeEvents } from './endings.ts';
import type { Evidence } from './Evidence.ts';
import type { Fault } from './Rule.ts';
import { lockedOut } from './storage/lockedOut.ts';
import { timeOf } from './times.ts';
import { code, counted } from './wording.ts';
import type { PodContainer, WorkloadSubject } from './WorkloadSubject.ts';

/** Seconds for which a new container's readiness probe may fail. */
const WARM_UP_S = 30;
/** The same for an image's own server that answers 404, or listens on another port. */
const SETTLED_S = 10;

const REFUSED = /:(\d+): connect: connection refused/;

/** A container whose readiness probe keeps failing. */
interface Unready extends PodContainer, Required<Pick<Fault, 'dependsOn'>> {
  /** `GET /healthz returns 404`; the Korean text ends in a verb stem. */
  readonly failure: Worded;
  /** Its server runs, and answers the probe with an error. */
  readonly isAnswered: boolean;
}

function requestOf({ httpGet, tcpSocket, grpc, exec }: Probe): string {
  if (httpGet) return `GET ${httpGet.path ?? '/'}`;
  if (tcpSocket) return `TCP ${tcpSocket.port}`;
  return grpc ? `gRPC ${grpc.port}` : (exec?.command ?? []).join(' ');
}

/** Says how a probe fails. A command's output is left out, since it may contain secrets. */
function failureOf(probe: Probe, message = ''): Worded {
  const request = code(requestOf(probe));
  const status = probe.httpGet && /statuscode: (\d+)/.exec(message)?.[1];
  const port = probe.httpGet && REFUSED.exec(message)?.[1];
  if (status)
    return { en: `${request} returns ${status}`, ko: `${request}[이/가] ${status} 응답으로 실패` };
  if (port)
    return {
      en: `${request} cannot connect to port ${port}`,
      ko: `${request}[이/가] ${port} 포트가 닫혀 실패`,
    };
  if (probe.exec && /executable file not found|exec: .*no such file/.test(message))
    return {
      en: `${request} needs a program that the image lacks`,
      ko: `${request}[이/가] 이미지에 프로그램이 없어 실패`,
    };
  if (!/deadline|timeout|timed out/.test(message))
    return { en: `${request} fails`, ko: `${request}[이/가] 실패` };
  return { en: `${request} times out`, ko: `${request}[이/가] 시간 초과로 실패` };
}

/** Like `failureOf`, and names a CPU limit or a start that is too slow for the probe. */
function slowFailureOf(
  w: WorkloadSubject,
  c: PodContainer,
  probe: Probe,
  message = '',
): Worded & { readonly advice?: Worded } {
  const failure = failureOf(probe, message);
  const facts = w.evidence.containerOf(c.pod, c.status.containerID);
  const { startSeconds = 0, requestSeconds = 0 } = facts ?? {};
  const own = c.container.resources?.limits;
  const cores = Math.min(1, limitCores(own, c.pod.spec?.resources?.limits));
  const limit = `${Math.round(cores * 1000)}m`;
  const [en, ko] = cores < 1 ? [` at a CPU limit of ${limit}`, `CPU 한도 ${limit}에서 `] : ['', ''];
  const request = code(requestOf(probe));
  if (/awaiting headers|health rpc did not/.test(message)) {
    if (cores === 1 || requestSeconds / cores <= (probe.timeoutSeconds ?? 1)) return failure;
    return { en: failure.en + en, ko: `${request}[이/가] ${ko}시간 초과로 실패` };
  }
  const seconds = Math.round(startSeconds / cores);
  const isFirst = probe === (c.container.startupProbe ?? c.container.livenessProbe);
  if (!isFirst || seconds <= secondsToFail(probe) || message.includes('statuscode')) return failure;
  return {
    en: `the program needs ${seconds} s to start${en}`,
    ko: `프로그램이 ${ko}시작하는 데 ${seconds}초가 필요`,
    advice: c.container.startupProbe
      ? { en: ' Increase the probe’s `failureThreshold`.', ko: ' `failureThreshold`를 늘리세요.' }
      : {
          en: ' Add a `startupProbe` that allows this much time.',
          ko: ' 그동안 기다려 줄 `startupProbe`를 추가하세요.',
        },
  };
}

/** Returns what a probe's failure may follow from: the calls that it makes the container send, or a port on 127.0.0.1. */
function causesOf(w: WorkloadSubject, probe: Probe, message = ''): readonly string[] {
  const words = (probe.exec?.command ?? []).join(' ').split(/[^\w.-]+/);
  const isClient = w.hosts.some(({ host, where }) => words.includes(host) || words.includes(where));
  const isPassedOn = isClient || /statuscode: 5|deadline/.test(message);
  if (isPassedOn) return needs(w);
  const port = REFUSED.exec(message)?.[1];
  return port ? [`loopback ${w.key} ${port}`] : [];
}

/** Returns whether nothing in a Pod could still create a missing page or open another port. */
function isSettled(evidence: Evidence, { pod, container }: PodContainer, message: string): boolean {
  const hasOnlyOptions = !container.command && (container.args?.[0]?.startsWith('-') ?? true);
  const isPlain = pod.spec?.containers?.length === 1 && hasOnlyOptions;
  const isScripted =
    container.lifecycle?.postStart ??
    Object.keys(pod.metadata?.annotations ?? {}).find((key) => key.startsWith('fake/'));
  if (!isPlain || isScripted) return false;
  return (
    message.includes('statuscode: 404') ||
    (message.includes('refused') && evidence.socketsOf(pod).length > 0)
  );
}

function unreadyOf(w: WorkloadSubject, c: PodContainer): Unready | undefined {
  const { readinessProbe: probe, startupProbe } = c.container;
  const { ready, started, state } = c.status;
  if (!probe || ready || !started || !state?.running) return undefined;
  const events = probeEvents(w.evidence, c, 'readiness');
  const { message = '' } = events[0] ?? {};
  const facts = w.evidence.containerOf(c.pod, c.status.containerID);
  // A readiness probe is meant to fail until the program has started.
  if (facts?.listensSince === Infinity) return undefined;
  const start = timeOf(state.running.startedAt);
  const changed = c.pod.status?.conditions?.find((x) => x.type === 'ContainersReady');
  const wasReady = events.length > 0 && timeOf(changed?.lastTransitionTime) > start;
  const { initialDelaySeconds: delay = 0, periodSeconds: period = 10 } = probe;
  const tries = Math.max(probe.failureThreshold ?? 3, (probe.successThreshold ?? 1) + 1);
  const grace = isSettled(w.evidence, c, message) ? SETTLED_S : Math.max(WARM_UP_S, tries * period);
  const first = Math.min(...events.map((e) => timeOf(e.firstTimestamp)));
  // Events expire, and the kubelet drops them when there are many.
  const startup = startupProbe ? secondsToFail(startupProbe) : 0;
  const isDue =
    w.evidence.hasPassed(start, delay + grace) &&
    (!facts?.listensSince || w.evidence.hasPassed(facts.listensSince, tries * period)) &&
    (events.length > 0
      ? w.evidence.hasPassed(first, grace)
      : w.evidence.hasPassed(start, startup + delay + period + grace));
  if (!wasReady && !isDue) return undefined;
  const isAnswered = message.includes('statuscode: ');
  const dependsOn = causesOf(w, probe, message);
  return { ...c, failure: slowFailureOf(w, c, probe, message), isAnswered, dependsOn };
}

/** Returns the containers whose readiness probe keeps failing, in Pods whose containers all run. */
export function unreadyContainers(w: WorkloadSubject): readonly Unready[] {
  const waiting = w.troubled.filter(
    (c) => c.status.state?.waiting && !c.pod.status?.initContainerStatuses?.some((s) => s.started),
  );
  const failing = new Set([...endings(w), ...lockedOut(w), ...waiting].map((c) => c.pod));
  return w.troubled.flatMap((c) => (failing.has(c.pod) ? [] : (unreadyOf(w, c) ?? [])));
}

/** Returns the containers that the kubelet restarts because of a probe. */
export function probeRestarts(w: WorkloadSubject, type: 'liveness' | 'startup'): readonly Fault[] {
  return endingsBy(w, type).map((c) => {
    const probe = c.container[`${type}Probe`]!;
    const { failureThreshold: n = 3 } = probe;
    const { message } = probeEvents(w.evidence, c, type)[0] ?? {};
    const { en, ko, advice } = slowFailureOf(w, c, probe, message);
    return {
      field: [...c.field, `${type}Probe`],
      pods: [c.pod],
      failedProbes: n,
      says: {
        en: `**The ${type} probe failed ${counted(n, 'time')},** so the kubelet restarted ${c.name}: ${en}.${advice?.en ?? ''}`,
        ko: `**${type} 프로브가 ${n}번 실패해** kubelet이 ${c.name}[을/를] 재시작했습니다. ${ko}합니다.${advice?.ko ?? ''}`,
      },
      action: GO_TO_PROBE,
      dependsOn: causesOf(w, probe, message),
    };
  });
}
