import { computedKey } from '../../../base/kit/translate.ts';
import { traitsOf } from '../../../../engine/api/Dataplane.ts';
import type { PathAttempt, PathSetting, RequestPath } from '../../../../protocol/requestPath.ts';
import { formatNumber } from '../../../base/kit/formatNumber.ts';
import type { Beat } from '../../../base/stores/Scene.ts';
import { fixedOrder } from './layout.ts';

/** What a packet does in one step; each kind has its route in the picture. */
export type StepKind =
  | 'send'
  | 'find'
  | 'pick'
  | 'dnat'
  /** Into the userspace kube-proxy. */
  | 'climb'
  /** Past the rules: by the connection's entry, or to a Pod's own address. */
  | 'track'
  /** To a backend, which accepts it or not. */
  | 'arrive'
  | 'miss'
  /** To the rule that rejects or drops it. */
  | 'stop'
  /** A refusal returns to kube-proxy. */
  | 'bounce'
  /** An answer or a failure returns to the client. */
  | 'reply'
  | 'fail'
  | 'wait';

/** One step of a request. */
export interface Step {
  readonly kind: StepKind;
  /** A key of `path.json`. */
  readonly caption: string;
  /** The connection whose packet moves. */
  readonly attempt: PathAttempt;
  readonly result?: Beat['result'];
}

/** A hop travels, and then rests, ms. */
export const TRAVEL_MS = 1200;
const REST_MS = 800;
export const BEAT_MS = TRAVEL_MS + REST_MS;

/** The time of a whole request that is shown without captions, ms. */
export const QUICK_MS = 600;

/** The part of it in which its packet travels to a backend, ms. */
export const QUICK_TRAVEL_MS = 420;

/** Returns the IP of `IP:port`. */
export function ipOf(address: string): string {
  return address.replace(/:\d+$/, '');
}

/** Returns whether the node replaced the source address. */
export function isMasqueraded({ sent, translated }: PathAttempt): boolean {
  return ipOf(sent.from) !== ipOf(translated.from);
}

/** Returns the number of backends that the rules lead to. */
export function eligibleCount({ backends }: PathSetting): number {
  return backends.filter((b) => b.eligible).length;
}

/** Returns the name of the texts for a setting: its mode, or `tc` for the eBPF program on eth0. */
export function mechanismOf({ mode, client }: PathSetting): PathSetting['mode'] | 'tc' {
  return mode === 'ebpf' && client.at === 'outside' ? 'tc' : mode;
}

/** Returns whether the connect hook serves a setting's client. */
export function isHooked(setting: PathSetting): boolean {
  return mechanismOf(setting) === 'ebpf';
}

/** The captions that name rules or kube-proxy, and have a twin with `.ebpf`. */
const REWORDED = /^(track\.direct|miss\.(egress|lost|unreachable)|reply\.error)$/;

function sendCaption(setting: PathSetting): string {
  const { client, service } = setting;
  if (service.by === 'Headless') return 'send.Headless';
  if (isHooked(setting))
    return service.by === 'ClusterIP' ? 'send.connect' : 'send.connect.external';
  if (service.by === 'NodePort') return client.at === 'outside' ? 'send.outside' : 'send.NodePort';
  return service.by === 'ClusterIP' ? 'send.ClusterIP' : 'send.external';
}

function findCaption(setting: PathSetting): string {
  const { mode, own, service, leftover } = setting;
  if (own < 0) return traitsOf(mode).listsRules ? 'find.noRule' : 'find.noEntry';
  if (leftover) return 'find.leftover';
  return mode === 'iptables' && service.by === 'NodePort'
    ? 'find.nodePorts'
    : `find.${mechanismOf(setting)}`;
}

function pickCaption({ setting, sticky }: RequestPath, backend: number): string {
  const { mode, scheduler, service, backends } = setting;
  const count = eligibleCount(setting);
  if (backends[backend]?.isTerminating) return 'pick.terminating';
  if (!sticky && backends.some((b) => b.isTerminating)) return 'pick.active';
  if (count === 1) return service.local && !traitsOf(mode).relays ? 'pick.local' : 'pick.only';
  if (sticky) return 'pick.sticky';
  switch (mode) {
    case 'userspace':
    case 'nftables':
    case 'ebpf':
      return `pick.${mode}`;
    case 'ipvs':
      if (/^w?rr$/.test(scheduler)) return 'pick.turn';
      return /^[sdm]h$/.test(scheduler) ? `pick.${scheduler}` : 'pick.least';
    case 'iptables':
      if (backend === 0) return 'pick.first';
      if (backend >= count - 1) return 'pick.last';
      return backend === 1 ? 'pick.second' : 'pick.later';
  }
}

function dnatCaption(setting: PathSetting, attempt: PathAttempt): string {
  const { mode, node } = setting;
  if (isHooked(setting)) return 'socket';
  if (mode === 'ebpf') return isMasqueraded(attempt) ? 'dnat.tc.snat' : 'dnat.tc';
  if (!isMasqueraded(attempt)) return 'dnat';
  return ipOf(attempt.translated.from) === node.ip ? 'dnat.snat' : 'dnat.snatPods';
}

function arriveCaption({ setting, first, dials }: RequestPath): string {
  const { service, client } = setting;
  if (service.by === 'Headless') return 'arrive.direct';
  const failed = dials.at(-2);
  if (failed) {
    const isOwn = setting.backends[dials.at(-1)!.backend]?.node.name === setting.node.name;
    return failed.end === 'ingress' && isOwn ? 'arrive.own' : 'arrive.retry';
  }
  if (dials.length > 0) return service.local ? 'arrive.ignored' : 'arrive.second';
  if (isMasqueraded(first)) return 'arrive.masqueraded';
  if (client.at !== 'outside') return isHooked(setting) ? 'arrive.ebpf' : 'arrive';
  const isLocal = setting.backends[first.backend]?.node.name === setting.node.name;
  return isLocal ? 'arrive.kept' : 'arrive.fallback';
}

function mapCause(
  { own, proxyRuns, backends, service, node }: PathSetting,
  end: PathAttempt['end'],
) {
  if (own < 0) return proxyRuns ? 'noEntry' : 'stale';
  if (end !== 'rejected') return 'tc';
  const ready = backends.filter((b) => !b.isTerminating);
  if (ready.length === 0) return 'noEndpoints';
  return service.local && ready.every((b) => b.node.name !== node.name) ? 'noLocal' : 'noSlots';
}

/** Returns why the rules led a request's first packet nowhere; undefined if they passed it on. */
function stopCause({ setting, first }: RequestPath): string | undefined {
  const { mode, service, backends, node } = setting;
  const { end, backend, isDraining, isLeftover } = first;
  const { relays } = traitsOf(mode);
  if (service.by === 'Headless' || backend >= 0 || (relays && end === 'accepted')) return undefined;
  if (relays && end === 'refused') return 'down';
  if (isDraining) return 'draining';
  if (isLeftover) return 'leftover';
  if (!service.hasPort) return 'noPort';
  if (mode === 'ebpf') return mapCause(setting, end);
  if (end === 'lost') return 'noRule';
  if (backends.length === 0) return 'noEndpoints';
  if (service.local && backends.every((b) => b.node.name !== node.name)) return 'noLocal';
  return end === 'rejected' ? 'unwritten' : 'rule';
}

/** Returns the step in which a packet reaches its backend, or does not. */
function toBackend(r: RequestPath, attempt: PathAttempt, isRetry = false): Step {
  if (attempt.end === 'accepted') return { kind: 'arrive', caption: arriveCaption(r), attempt };
  const isDirect = attempt.end === 'egress' && r.setting.service.by === 'Headless';
  const caption = isRetry ? 'miss.again' : `miss.${isDirect ? 'egressDirect' : attempt.end}`;
  return { kind: 'miss', caption, attempt, result: 'failed' };
}

function replyCaption({ setting, dials, ok }: RequestPath): string {
  if (!ok) return 'reply.error';
  if (setting.service.by === 'Headless') return 'reply.direct';
  if (dials.length > 0) return 'reply.userspace';
  if (setting.mode === 'ebpf') return `reply.${mechanismOf(setting)}`;
  return traitsOf(setting.mode).hasVirtualServers ? 'reply.ipvs' : 'reply';
}

function isPortClosed({ backend, end }: PathAttempt): boolean {
  return backend >= 0 && end === 'refused';
}

/** Returns the names of the NetworkPolicies that have made a request fail, as one text; or ''. */
export function blockingPolicies({ ok, first, dials }: RequestPath): string {
  return ok ? '' : (dials.at(-1) ?? first).policies.join(', ');
}

/** Returns the last step: what the client gets. It stays on the screen, so it repeats what stopped a packet. */
function ending(r: RequestPath): Step {
  const attempt = r.dials.at(-1) ?? r.first;
  const connected = attempt.end === 'accepted' && attempt.backend >= 0;
  const failed = (kind: StepKind, caption: string): Step => ({
    kind,
    caption,
    attempt,
    result: 'failed',
  });
  const isStopped = stopCause(r) !== undefined || blockingPolicies(r) !== '';
  switch (r.outcome) {
    case 'answered':
      return { kind: 'reply', caption: replyCaption(r), attempt, result: r.ok ? 'good' : 'failed' };
    case 'pending':
      return {
        kind: 'wait',
        caption: isStopped ? 'stopped.pending' : 'wait.pending',
        attempt,
        result: 'waiting',
      };
    case 'timeout':
      if (isStopped) return failed('wait', 'stopped.timeout');
      return failed('wait', connected && r.laterTo ? 'wait.slow' : 'wait.timeout');
    case 'closed':
      if (connected) return failed('fail', 'fail.closed');
      if (r.dials.length === 0) return failed('fail', 'fail.noEndpoints');
      if (isStopped) return failed('fail', 'stopped.closed');
      return failed('fail', r.dials.every(isPortClosed) ? 'fail.dialsRefused' : 'fail.dials');
    case 'refused':
      if (isStopped) return failed('fail', 'stopped.refused');
      return failed('fail', isPortClosed(attempt) ? 'fail.refused' : 'fail.rejected');
    case 'unreachable':
      return failed('fail', stopCause(r) ? 'stopped.unreachable' : 'fail.unreachable');
  }
}

function throughProxy(r: RequestPath): readonly Step[] {
  const climb: Step = { kind: 'climb', caption: 'climb', attempt: r.first };
  const [dial] = r.dials;
  if (!dial) return [climb];
  const tries = r.dials.flatMap((attempt, i): readonly Step[] => {
    const step = toBackend(r, attempt, i > 0);
    if (attempt.end !== 'refused' || i > 0) return [step];
    return [step, { kind: 'bounce', caption: 'bounce', attempt, result: 'failed' }];
  });
  return [climb, { kind: 'pick', caption: pickCaption(r, dial.backend), attempt: dial }, ...tries];
}

function firstPacket(r: RequestPath): readonly Step[] {
  const { setting, first: attempt } = r;
  const step = (kind: StepKind, caption: string): Step => ({ kind, caption, attempt });
  const send = step('send', sendCaption(setting));
  if (setting.service.by === 'Headless') {
    return [send, step('track', 'track.direct'), toBackend(r, attempt)];
  }
  const start = [send, step('find', findCaption(setting))];
  const cause = stopCause(r);
  const stop = isHooked(setting) && setting.own >= 0 ? 'stop.connect' : `stop.${cause}`;
  if (cause) return [...start, { ...step('stop', stop), result: 'failed' }];
  if (traitsOf(setting.mode).relays && attempt.end === 'accepted')
    return [...start, ...throughProxy(r)];
  return [
    ...start,
    step('pick', pickCaption(r, attempt.backend)),
    step('dnat', dnatCaption(setting, attempt)),
    toBackend(r, attempt),
  ];
}

function laterPacket({ setting, first, dials }: RequestPath): readonly Step[] {
  const dial = dials.at(-1);
  const hasOwnTable = traitsOf(setting.mode).hasVirtualServers || setting.mode === 'ebpf';
  const table = hasOwnTable ? `track.${mechanismOf(setting)}` : 'track';
  return [
    { kind: 'send', caption: 'send.later', attempt: first },
    { kind: 'track', caption: dial ? 'track.userspace' : table, attempt: first },
    { kind: 'arrive', caption: dial ? 'arrive.copied' : 'arrive.same', attempt: dial ?? first },
  ];
}

/** Returns whether a request's second packet is drawn: it is asked for, and the request has one. */
export function showsLater(r: RequestPath, later: boolean): boolean {
  const hasLater = r.laterTo !== undefined && r.answeredBy >= 0;
  return later && hasLater && r.setting.service.by !== 'Headless';
}

/** Returns the steps of a request's first packet, or of its second if `later` and it has one. */
export function stepsOf(r: RequestPath, later = false): readonly Step[] {
  const steps = [...(showsLater(r, later) ? laterPacket(r) : firstPacket(r)), ending(r)];
  if (r.setting.mode !== 'ebpf') return steps;
  return steps.map((step) => ({ ...step, caption: step.caption.replace(REWORDED, '$&.ebpf') }));
}

function paramsOf(request: RequestPath, attempt: PathAttempt) {
  const { setting, answer } = request;
  const { backend, policies, translated } = attempt;
  const count = eligibleCount(setting);
  const { service } = setting;
  const cause = stopCause(request) ?? (policies.length > 0 ? 'policy' : '');
  return {
    cause: cause === 'noPort' && service.ports.length > 0 ? 'otherPort' : cause,
    ports: service.ports.join(', '),
    service: service.name,
    by: service.by,
    port: service.address.replace(/.*:/, ''),
    podPort: translated.to.replace(/.*:/, ''),
    node: setting.node.name,
    source: ipOf(translated.from),
    mode: setting.mode,
    scheduler: setting.scheduler,
    rule: formatNumber(setting.own + 1),
    number: fixedOrder(setting).indexOf(backend) + 1,
    ...attempt.chosen,
    pods: count,
    missed: backend,
    odds: count - backend,
    where: setting.backends[backend]?.node.name || (setting.backends[backend]?.ip ?? ''),
    policy: policies.join(', '),
    answer,
  };
}

/** Returns a beat for each step of a request. Its texts are in the namespace `path`. */
export function beatsOf(request: RequestPath, later = false): readonly Beat[] {
  return stepsOf(request, later).map(({ kind, caption, attempt, result }) => ({
    name: `path:step.${caption === 'socket' ? caption : kind}`,
    caption: computedKey(`path:${caption}`),
    params: paramsOf(request, attempt),
    ms: BEAT_MS,
    ...(result && { result }),
  }));
}
