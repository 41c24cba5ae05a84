import { hostsIn } from '../../../engine/runtime/calls/hostsIn.ts';
import { isLocalhost } from '../../../engine/runtime/calls/mentions.ts';
import type { NamedHost } from '../../../engine/runtime/calls/namedHosts.ts';
import { judgeHost } from '../../../engine/runtime/calls/namedHosts.ts';
import type { PodText } from '../../../engine/runtime/calls/podTexts.ts';
import { podTexts } from '../../../engine/runtime/calls/podTexts.ts';
import { clientHosts } from './clientHosts.ts';
import { refusedCalls } from './refusedCalls.ts';
import type { WorkloadSubject } from './WorkloadSubject.ts';

/** A host that a workload names. */
export interface UsedHost extends NamedHost {
  /** A container's command calls it, so it is not optional. */
  readonly isCalled?: true;
}

const isSecret = ({ holder }: PodText): boolean => holder.startsWith('Secret/');

function textsOf({ evidence, namespace, spec }: WorkloadSubject, container: string) {
  return podTexts(evidence, namespace, spec).filter((text) => text.container === container);
}

/** Returns the text in which a host is written. */
function sourceOf(texts: readonly PodText[], host: string): PodText | undefined {
  const hasHost = ({ how, where, text }: PodText): boolean =>
    hostsIn(text, how === 'env' ? where : '').some((word) => word.host === host);
  const hasWord = ({ text }: PodText): boolean =>
    text
      .toLowerCase()
      .split(/[^\w.-]+/)
      .some((word) => word === host || word === `-h${host}`);
  return texts.find(hasHost) ?? texts.find(hasWord);
}

function judged(w: WorkloadSubject, { text: _, ...place }: PodText, host: string, port: number) {
  const caller = { objects: w.evidence, namespace: w.namespace, template: w.nextPod };
  return judgeHost(caller, { ...place, host, port, scheme: '', path: '/', certain: true });
}

/** Returns the names of the cluster that a command keeps looking up in vain. */
function unknownHosts(w: WorkloadSubject): readonly UsedHost[] {
  return refusedCalls(w).flatMap(({ failure, container, host }) => {
    if (failure.is !== 'unknownName' || w.isByHand) return [];
    const texts = textsOf(w, container);
    // A script may have put the name together. For a Job, its source may have been corrected since.
    const mayQuote = !w.isJob && !texts.some(isSecret);
    const place =
      sourceOf(texts, host.toLowerCase()) ??
      texts.findLast(({ how }) => mayQuote && how === 'args');
    const named = place && judged(w, place, host.toLowerCase(), 0);
    return named?.service === '' ? { ...named, isCalled: true } : [];
  });
}

/** Returns the hosts that the next run of a CronJob will call. */
function scheduledHosts(w: WorkloadSubject): readonly UsedHost[] {
  const { hostAliases = [], hostname, dnsConfig } = w.spec;
  if (!w.isScheduled || dnsConfig?.searches || dnsConfig?.nameservers) return [];
  const local = new Set([hostname, ...hostAliases.flatMap((alias) => alias.hostnames ?? [])]);
  return w.containers.flatMap(({ name, container: { command = [], args = [] } }) => {
    const texts = textsOf(w, name);
    const line = [...command, ...args].join(' ');
    const program = line.replace(/^\S*\bb?a?sh(?: -\w+)* /, '').split(/\s/)[0];
    const script = texts.find(({ how, where }) => how === 'file' && where === program)?.text;
    const variables = texts.filter(({ how }) => how === 'env');
    if (variables.some(({ where }) => /_proxy$/i.test(where))) return [];
    const values = new Map(variables.map(({ where, text }) => [where, text]));
    return clientHosts(script ?? line, values).flatMap(({ host, port }) => {
      const place = local.has(host) || isLocalhost(host) ? undefined : sourceOf(texts, host);
      const named = place && judged(w, place, host, port);
      // The nodes of a real cluster may add search domains.
      const isKnown = named?.calledPort || (named?.service === '' && !w.evidence.isReal);
      return named && isKnown ? { ...named, isCalled: true } : [];
    });
  });
}

/** Returns the hosts that the commands of a workload are known to call. */
export function commandHosts(w: WorkloadSubject): readonly UsedHost[] {
  return [...scheduledHosts(w), ...unknownHosts(w)];
}
