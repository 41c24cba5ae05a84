import type { Service } from '../../../engine/api/core/service/fields.ts';
import { templateOf } from '../../../engine/api/helpers/podTemplate.ts';
import { judgeHost } from '../../../engine/runtime/calls/namedHosts.ts';
import { SERVICE_SUFFIX, serviceNamed } from '../../../engine/runtime/calls/serviceNamed.ts';
import { isPlayed } from '../../../engine/runtime/isPlayed.ts';
import type { ObservedCall } from '../../read/ObservedCall.ts';
import type { NamedHost } from '../../../engine/runtime/calls/namedHosts.ts';
import { podTexts } from '../../../engine/runtime/calls/podTexts.ts';
import type { Fault } from './Rule.ts';
import { ServiceSubject } from './ServiceSubject.ts';
import type { WorkloadSubject } from './WorkloadSubject.ts';
import { conditionOf } from './WorkloadSubject.ts';
import type { UsedHost } from './commandHosts.ts';
import { commandHosts } from './commandHosts.ts';
import { recentJobs } from './refusedCalls.ts';

/** A Service that a workload names, with the connections that its Pods have tried. */
interface NamedCall {
  readonly named: UsedHost;
  readonly service: ServiceSubject;
  readonly observed: readonly ObservedCall[];
}

/** Returns the values of a file: its lines, without a key before `=` or `:`. */
function valuesIn(text: string): readonly string[] {
  return text.split('\n').map((line) => line.replace(/^[^=:]*[=:]|[\s"',;]/g, ''));
}

/**
 * Returns the names that only a lookup shows to be hosts: the value of any variable or setting, or
 * a word in the command of an init container that waits.
 */
function lookedUp(w: WorkloadSubject): readonly NamedHost[] {
  const { evidence, namespace } = w;
  const hosts = evidence
    .callsOf(w.object)
    .flatMap(({ host, ip }) => (ip === '' ? host : []))
    .filter((host) => !host.includes('.') || SERVICE_SUFFIX.test(host))
    .filter((host) => !w.hosts.some((named) => named.host === host && named.how !== 'args'));
  if (hosts.length === 0) return [];
  const waiting = w.troubled.find(
    (c) => c.field.includes('initContainers') && c.status.state?.running,
  );
  const texts = podTexts(evidence, namespace, w.spec);
  return [...new Set(hosts)].flatMap((host) => {
    const service = serviceNamed(evidence, host, namespace);
    const place = texts.find(({ how, container, holder, text }) => {
      if (service === '' && holder.startsWith('Secret/')) return false;
      if (how === 'env') return text === host;
      if (how === 'file') return valuesIn(text).includes(host);
      return container === waiting?.name && text.split(/[^\w-]+/).includes(host.split('.')[0]!);
    });
    if (!place) return [];
    const mention = { ...place, host, port: 0, scheme: '', path: '/', certain: true };
    const caller = { objects: evidence, namespace, template: templateOf(w.object) ?? {} };
    return { ...mention, service, meant: judgeHost(caller, mention)?.meant, calledPort: 0 };
  });
}

/** The success of a Job that a stand-in has played is only assumed, and does not show that its hosts are right. */
export function isAssumedDone(w: WorkloadSubject): boolean {
  if (!w.isJob || w.evidence.isReal || w.allPods.length === 0) return false;
  return w.spec.containers?.some((c) => isPlayed(c, templateOf(w.object) ?? {})) ?? false;
}

/** Returns whether the settings of a workload matter: it has or wants Pods. */
export function isInUse(w: WorkloadSubject): boolean {
  if (w.callers.length > 0 || isAssumedDone(w)) return true;
  // A run that has succeeded did not need the hosts that only look wrong.
  return w.wantsPods && !recentJobs(w).some((job) => conditionOf(job, 'Complete'));
}

/** Returns the hosts that a workload names, if it has or wants Pods. A request typed by hand names none. */
export function hostsInUse(w: WorkloadSubject): readonly UsedHost[] {
  const called = commandHosts(w);
  if (!isInUse(w)) return called;
  const named = w.hosts.filter(({ how }) => how !== 'args' || !w.isByHand);
  return [...lookedUp(w), ...named, ...called];
}

/** Returns whether a call is judged before it is sent. A stand-in calls all hosts in its arguments. */
export function isJudged(
  w: WorkloadSubject,
  { calledPort, how, container: name, isCalled }: UsedHost,
): boolean {
  if (isCalled) return true;
  if (calledPort === 0 || how !== 'args') return calledPort > 0;
  const container = w.spec.containers?.find((c) => c.name === name);
  return container !== undefined && !w.isJob && isPlayed(container, templateOf(w.object) ?? {});
}

/** Returns the object and the field in which a host is written. */
export function placeOf(w: WorkloadSubject, { holder, how, field }: NamedHost) {
  const above = how === 'annotation' ? w.field.slice(0, -1) : w.field;
  return holder ? { object: holder, field } : { object: w.key, field: [...above, ...field] };
}

const callsBySubject = new WeakMap<WorkloadSubject, readonly NamedCall[]>();

/** Returns the Services that a workload names. Several rules ask the same subject. */
export function namedCalls(w: WorkloadSubject): readonly NamedCall[] {
  if (!callsBySubject.has(w)) callsBySubject.set(w, readCalls(w));
  return callsBySubject.get(w)!;
}

function readCalls(w: WorkloadSubject): readonly NamedCall[] {
  const { evidence } = w;
  return hostsInUse(w).flatMap((named) => {
    const object = named.service === '' ? undefined : evidence.get<Service>(named.service);
    if (!object) return [];
    const isTo = ({ ip, name }: ObservedCall): boolean =>
      ip === object.spec?.clusterIP ||
      (ip !== '' && name !== '' && serviceNamed(evidence, name, '') === named.service);
    const observed = evidence.callsOf(w.object).filter(isTo);
    return { named, service: new ServiceSubject(evidence, object), observed };
  });
}

/** Returns the `breaks` of a fault that has made calls of a workload fail. */
export function breaksCalls(w: WorkloadSubject, isObserved = true): Pick<Fault, 'breaks'> {
  return { breaks: isObserved ? [`calls ${w.key}`] : [] };
}

/** Returns the `dependsOn` of a container that fails while its calls fail. */
export function needs(w: WorkloadSubject): readonly string[] {
  const failing = namedCalls(w).filter(({ observed }) =>
    observed.some((call) => call.latest && call.end !== 'accepted'),
  );
  const keys = failing.flatMap(({ service }) => [
    service.key,
    ...service.workloads.map((x) => x.key),
  ]);
  return [`calls ${w.key}`, ...keys.filter((key) => key !== w.key)];
}
