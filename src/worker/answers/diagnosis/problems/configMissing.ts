import type { Worded } from '../../../../protocol/problems.ts';
import { inTemplate, useValue } from '../actions.ts';
import { isAssumedDone } from '../calls.ts';
import { requiredReferences, waitingMessages } from '../references.ts';
import type { Rule } from '../Rule.ts';
import { only, similarName } from '../similarName.ts';
import { butThereIs, code } from '../wording.ts';
import type { WorkloadObject } from '../WorkloadSubject.ts';
import { WorkloadSubject } from '../WorkloadSubject.ts';

/** Returns whether a running Job has a name in its arguments, as one that makes certificates does. */
function isBeingMade({ evidence, namespace, key }: WorkloadSubject, name: string): boolean {
  return evidence
    .list<WorkloadObject>('Job', namespace)
    .map((job) => new WorkloadSubject(evidence, job))
    .filter((job) => job.key !== key && job.pods.length > 0)
    .some((job) =>
      job.containers.some((c) => c.container.args?.some((arg) => arg.endsWith(`=${name}`))),
    );
}

/** Names a Job that could have created an object: it has its own account, but a stand-in has played it. */
function unmadeBy({ evidence, namespace, key }: WorkloadSubject): Worded | undefined {
  const maker = evidence
    .list<WorkloadObject>('Job', namespace)
    .map((job) => new WorkloadSubject(evidence, job))
    .find(
      (job) =>
        job.key !== key &&
        (job.spec.serviceAccountName ?? 'default') !== 'default' &&
        isAssumedDone(job),
    );
  return (
    maker && {
      en: ` The Job ${maker.name} ran a stand-in program, so it created nothing.`,
      ko: ` Job ${maker.name}[은/는] 대체 프로그램으로 실행되어 아무것도 만들지 않습니다.`,
    }
  );
}

/** Names the one other Namespace that has the object. */
function foundElsewhere(
  { evidence }: WorkloadSubject,
  kind: string,
  name: string,
): Worded | undefined {
  const namespaces = evidence.hides(kind) ? [] : evidence.list('Namespace');
  const homes = namespaces
    .map((ns) => ns.metadata?.name)
    .filter((ns) => evidence.get(`${kind}/${ns}/${name}`));
  const home = only(homes);
  return home === undefined
    ? undefined
    : {
        en: ` There is one in ${home}, but a Pod can use only those in its own namespace.`,
        ko: ` ${home}에는 있지만 Pod는 자기 Namespace에 있는 것만 쓸 수 있습니다.`,
      };
}

export const configMissing: Rule<'workload'> = {
  id: 'config-missing',
  of: 'workload',
  find(w) {
    const all = requiredReferences(w);
    return all.flatMap(({ kind, name, field }) => {
      const other = w.keyOf(kind, name);
      const isHidden = w.evidence.hides(kind, w.namespace);
      const isReported = (text: string) =>
        text.includes(`${kind.toLowerCase()} "${name}" not found`);
      const exists = isHidden ? !waitingMessages(w).some(isReported) : w.evidence.get(other);
      if (exists || isBeingMade(w, name)) return [];
      const same = all.filter((r) => r.kind === kind && r.name === name);
      const fields = same.map((r) => r.field);
      const hasKeys = (candidate: string): boolean => {
        const { data = {} } = w.evidence.get<{ data?: object }>(w.keyOf(kind, candidate))!;
        return same.every((r) => r.keys.every(({ key }) => Object.hasOwn(data, key)));
      };
      const meant = isHidden ? undefined : similarName(name, w.namesOf(kind).filter(hasKeys));
      const { en, ko } = butThereIs(meant);
      const hint = meant === undefined ? (foundElsewhere(w, kind, name) ?? unmadeBy(w)) : undefined;
      return {
        field,
        other,
        identity: meant === undefined ? other : `${w.key} ${other}`,
        pods: w.pods,
        says: {
          en: `**There is no ${kind} ${code(name)}${en}${hint?.en ?? ''}`,
          ko: `**${kind} ${code(name)}[이/가] 없습니다.**${ko}${hint?.ko ?? ''}`,
        },
        action: inTemplate(w, useValue(w.key, fields, meant)),
      };
    });
  },
};
