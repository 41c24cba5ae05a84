import { dataOf } from '../../../../engine/kubelet/references.ts';
import type { FieldPath } from '../../../../protocol/problems.ts';
import { restart, showPod } from '../actions.ts';
import type { Fault, Rule } from '../Rule.ts';
import { timeOf, writtenAt } from '../times.ts';
import { code, counted } from '../wording.ts';
import type { TemplateContainer, WorkloadSubject } from '../WorkloadSubject.ts';
import { shellWord } from '../../../../engine/shell/text/quoting.ts';
import { kubectlFor, kubectlName } from '../symptomOf.ts';

/** A variable whose value comes from a ConfigMap or Secret. */
interface Variable {
  readonly value: string;
  readonly source: string;
  readonly changedAt: number;
  readonly field: FieldPath;
}

function variablesOf(w: WorkloadSubject, { container, field }: TemplateContainer) {
  const variables = new Map<string, Variable>();
  const read = (isSecret: boolean, name: string | undefined, ...at: FieldPath) => {
    const source = w.keyOf(isSecret ? 'Secret' : 'ConfigMap', name);
    const object = w.evidence.get(source);
    return {
      data: dataOf(object),
      source,
      changedAt: writtenAt(object ?? {}),
      field: [...field, ...at],
    };
  };
  for (const [i, { prefix = '', configMapRef, secretRef }] of (container.envFrom ?? []).entries()) {
    const { data, ...from } = read(
      secretRef !== undefined,
      (secretRef ?? configMapRef)?.name,
      'envFrom',
      i,
    );
    for (const [key, value] of data) variables.set(prefix + key, { value, ...from });
  }
  for (const [i, { name = '', valueFrom }] of (container.env ?? []).entries()) {
    variables.delete(name);
    const ref = valueFrom?.secretKeyRef ?? valueFrom?.configMapKeyRef;
    if (!ref) continue;
    const { data, ...from } = read(ref === valueFrom?.secretKeyRef, ref.name, 'env', i);
    const value = data.get(ref.key ?? '');
    if (value !== undefined) variables.set(name, { value, ...from });
  }
  return variables;
}

/** Returns the fault of a container whose variables from one ConfigMap or Secret are out of date. */
function outdatedFrom(
  w: WorkloadSubject,
  c: TemplateContainer,
  variables: readonly (readonly [string, Variable])[],
): readonly Fault[] {
  const last = variables.reduce((max, [, v]) => Math.max(max, v.changedAt), 0);
  const stale = w
    .containersIn(w.pods.filter((pod) => timeOf(pod.metadata?.creationTimestamp) <= last))
    .flatMap(({ name, pod, status: { state, containerID } }) => {
      const changed = variables.filter(([, v]) => v.changedAt >= timeOf(state?.running?.startedAt));
      if (name !== c.name || !state?.running || changed.length === 0) return [];
      const env = w.evidence.containerOf(pod, containerID)?.env;
      const found = env && changed.find(([key, { value }]) => env[key] !== value);
      return found ? { pod, key: found[0], ...found[1], isNew: env[found[0]] === undefined } : [];
    });
  const [first] = stale;
  if (!first) return [];
  const [n, name] = [stale.length, code(first.key)];
  const says = {
    en: `**${counted(n, 'Pod')} still ${n > 1 ? 'run' : 'runs'}** ${first.isNew ? 'without' : 'with the old value of'} ${name}.`,
    ko: `**Pod ${n}개가 아직** ${first.isNew ? `${name} 없이` : `이전 ${name} 값으로`} 실행 중입니다.`,
  };
  const action = w.replacesPods || w.kind === 'StatefulSet' ? restart(w) : showPod(first.pod);
  const pods = stale.map((s) => s.pod);
  const identity = `${w.key} ${first.source}`;
  // A checksum shows that a Secret's value differs without printing it.
  const print = `printenv ${shellWord(first.key)}${first.source.startsWith('Secret/') ? ' | sha256sum' : ''}`;
  const symptom = kubectlFor(w.key, `exec ${kubectlName(w.key)} -c ${c.name}`, print);
  return [
    { field: first.field, says, symptom, other: first.source, pods, action, identity, breaks: [] },
  ];
}

function outdatedIn(w: WorkloadSubject, c: TemplateContainer): readonly Fault[] {
  const variables = [...variablesOf(w, c)];
  const sources = new Set(variables.map(([, { source }]) => source));
  return [...sources].flatMap((source) =>
    outdatedFrom(
      w,
      c,
      variables.filter(([, variable]) => variable.source === source),
    ),
  );
}

export const envOutdated: Rule<'workload'> = {
  id: 'env-outdated',
  of: 'workload',
  tone: 'amber',
  find: (w) => (w.isJob ? [] : w.containers.flatMap((c) => outdatedIn(w, c))),
};
