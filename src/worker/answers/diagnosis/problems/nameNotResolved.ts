import type { Worded } from '../../../../protocol/problems.ts';
import type { NamedHost } from '../../application/namedHosts.ts';
import { breaksCalls, hostsInUse } from '../calls.ts';
import type { Action, Rule } from '../Rule.ts';
import { intendedName, only } from '../similarName.ts';
import { code } from '../wording.ts';
import type { WorkloadSubject } from '../WorkloadSubject.ts';

/** Returns the sentence for a host, and the host that is probably meant. */
function explain(w: WorkloadSubject, host: string): { says: Worded; meant?: string } {
  const [name = '', namespace = w.namespace, ...suffix] = host.split('.');
  const en = `**No Service ${code(name)} in ${namespace}`;
  const ko = `**${namespace}에 Service ${code(name)}[이/가] 없습니다.**`;
  const home = only(w.evidence.tagged(`service ${name}`))?.metadata?.namespace;
  if (home !== undefined) {
    const says = { en: `${en};** there is one in ${home}.`, ko: `${ko} ${home}에는 있습니다.` };
    return { says, meant: [name, home, ...suffix].join('.') };
  }
  const names = w.evidence.list('Service', namespace).map((s) => s.metadata?.name ?? '');
  const near = intendedName(name, names);
  if (near === undefined) {
    return {
      says: {
        en: `${en},** but ${w.name} looks it up.`,
        ko: `${ko} ${w.name}[이/가] 이 이름을 조회합니다.`,
      },
    };
  }
  const says = {
    en: `${en};** there is ${code(near)}.`,
    ko: `${ko} ${code(near)}[은/는] 있습니다.`,
  };
  return { says, meant: near + host.slice(name.length) };
}

/** Returns a fix if the host occurs once in a text as it is written. */
function replaceHost(w: WorkloadSubject, named: NamedHost, meant: string): Action | undefined {
  const { holder, how, host } = named;
  const field = holder ? named.field : [...w.field, ...named.field];
  const at = (o: unknown, step: string | number) =>
    (o as Record<string, unknown> | undefined)?.[step];
  const text = field.reduce(at, w.evidence.get<unknown>(holder || w.key));
  if (typeof text !== 'string' || how === 'args' || !w.replacesPods) return undefined;
  const words = text.split(/([^\w.-]+)/);
  const isHost = (word: string, i: number): boolean =>
    word === host && !words[i + 1]?.startsWith('://');
  if (words.filter(isHost).length !== 1) return undefined;
  const button = { en: `Use ${meant}`, ko: `${meant}[으로/로] 바꾸기` };
  const value = words.map((x, i) => (isHost(x, i) ? meant : x)).join('');
  const edit = {
    do: 'edit',
    object: holder || w.key,
    edits: [{ op: 'set', path: field, value }],
  } as const;
  return { button, remedy: holder ? { ...edit, restart: w.key } : edit };
}

/** A named host is no Service. It counts if a lookup has failed, or if a Service is clearly meant. */
export const nameNotResolved: Rule<'workload'> = {
  id: 'name-not-resolved',
  of: 'workload',
  find: (w) =>
    hostsInUse(w).flatMap((named) => {
      const { service, host, holder, field } = named;
      if (service !== '') return [];
      const lookups = w.evidence
        .callsOf(w.object)
        .filter((call) => call.host === host && call.ip === '');
      // DNS also knows names that are no Services, such as those of Pods.
      if (lookups.length > 0 && lookups.every((call) => call.end === 'resolved')) return [];
      const isObserved = lookups.some((call) => call.end === 'unresolved');
      const { says, meant } = explain(w, host);
      if (!isObserved && (meant === undefined || named.how === 'args')) return [];
      return {
        object: holder || w.key,
        field: holder ? field : [...w.field, ...field],
        identity: `${holder || w.key} ${host}`,
        other: host,
        says,
        pods: w.pods,
        action: meant === undefined ? undefined : replaceHost(w, named, meant),
        ...breaksCalls(w, isObserved),
      };
    }),
};
