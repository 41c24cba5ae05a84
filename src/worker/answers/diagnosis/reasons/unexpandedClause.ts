import type { PodText } from '../../../../engine/runtime/calls/podTexts.ts';
import { source } from '../../../../engine/runtime/calls/podSources.ts';
import { inTemplate, setField } from '../actions.ts';
import type { Action } from '../Rule.ts';
import { similarName } from '../similarName.ts';
import { code, plain } from '../wording.ts';
import type { Clause } from './Clause.ts';
import type { ContainerPlaces } from './ContainerPlaces.ts';

/** Returns the button that moves a variable to the end of `env`, unless a later one refers to it. */
function moveDown(p: ContainerPlaces, variable: string): Action | undefined {
  const { env = [] } = p.container;
  const index = env.findLastIndex(({ name }) => name === variable);
  if (env.slice(index).some(({ value }) => value?.includes(`$(${variable})`))) return undefined;
  const { object, field } = p.own('env');
  const edits = [
    { op: 'remove', path: [...field, index] },
    { op: 'append', path: field, value: env[index] },
  ] as const;
  const button = { en: `Move ${plain(variable)} down`, ko: `${plain(variable)} 아래로 옮기기` };
  return inTemplate(p.workload, { button, remedy: { do: 'edit', object, edits } });
}

/** Returns whether something that the template does not show may define a variable. */
function mayBeDefined({ workload: w, container }: ContainerPlaces, name: string): boolean {
  const isUnread = (container.envFrom ?? [])
    .flatMap(({ configMapRef, secretRef }) => [
      ...source('ConfigMap', w.namespace, configMapRef),
      ...source('Secret', w.namespace, secretRef),
    ])
    .some(({ object, optional }) => !w.evidence.get(object) && (!optional || w.evidence.isReal));
  // Admission may have added it to the Pods.
  const admitted = w.pods[0]?.spec?.containers?.find((c) => c.name === container.name);
  const isAdded = (admitted?.envFrom?.length ?? 0) > (container.envFrom?.length ?? 0);
  return isUnread || isAdded || (admitted?.env?.some((entry) => entry.name === name) ?? false);
}

function undefinedClause(p: ContainerPlaces, { where }: PodText, name: string) {
  if (/_SERVICE_(?:HOST|PORT)/.test(name))
    return {
      en: `no Service sets ${code(name)}. It must be in the same namespace and have a cluster IP, and \`enableServiceLinks\` must be on`,
      ko: `${code(name)}[을/를] 만드는 Service가 없습니다. Service가 같은 네임스페이스에 있고 클러스터 IP가 있어야 하며, \`enableServiceLinks\`가 켜져 있어야 합니다`,
    };
  const others = p.texts.flatMap((t) => (t.how === 'env' && t.where !== where ? t.where : []));
  const meant = others.find((other) => other === name.toUpperCase()) ?? similarName(name, others);
  const en = `\`env\` and \`envFrom\` do not define ${code(name)}`;
  const ko = `\`env\`와 \`envFrom\`에 ${code(name)}[이/가] 없습니다`;
  if (meant === undefined) return { en, ko };
  const written = p.container.env?.findLast((entry) => entry.name === where)?.value;
  const { object, field } = p.variable(where);
  const button = { en: `Use ${plain(meant)}`, ko: `${plain(meant)}[으로/로] 바꾸기` };
  const corrected = written?.replaceAll(`$(${name})`, () => `$(${meant})`);
  return {
    en: `${en}, only ${code(meant)}`,
    ko: `${ko}. ${code(meant)}[은/는] 있습니다`,
    also: [p.entry(meant)],
    action: corrected
      ? inTemplate(p.workload, setField(button, object, field, corrected))
      : undefined,
  };
}

/** Says why a `$(NAME)` in a text of a container stays as it is; undefined if that is not certain. */
export function unexpandedClause(
  p: ContainerPlaces,
  text: PodText,
  name: string,
): Clause | undefined {
  const { how, where, holder } = text;
  const { env = [], command = [], args = [] } = p.container;
  const at = how === 'env' ? p.variable(where) : p.own(where);
  if (holder !== '') {
    const [kind] = holder.split('/');
    return {
      at,
      also: [p.entry(where)],
      en: `Kubernetes does not expand references in a ${kind}. Write this value under \`env\``,
      ko: `쿠버네티스는 ${kind}에 적힌 참조를 치환하지 않습니다. 이 값은 \`env\`에 적으세요`,
    };
  }
  const index = how === 'env' ? env.findLastIndex((entry) => entry.name === where) : env.length;
  const written = env[index]?.value ?? [...command, ...args].join(' ');
  if (written.includes(`$$(${name})`))
    return {
      at,
      en: '`$$` prevents the expansion. Write only one `$`',
      ko: '`$$`는 치환을 막습니다. `$`를 하나만 쓰세요',
    };
  const defined = env.findIndex((entry, i) => entry.name === name && i !== index);
  if (defined > index)
    return {
      at,
      also: [p.entry(name)],
      en: `${code(name)} is defined later, and a value can use only the variables above it`,
      ko: `${code(name)}[이/가] 더 아래에 정의되어 있습니다. 값에는 위에 있는 변수만 쓸 수 있습니다`,
      action: moveDown(p, where),
    };
  if (defined >= 0)
    return {
      at,
      also: [p.entry(name)],
      en: `${code(name)} is not set, because its optional key does not exist`,
      ko: `${code(name)}[이/가] 참조하는 선택적 키가 없어 변수가 만들어지지 않습니다`,
    };
  return name !== where && mayBeDefined(p, name)
    ? undefined
    : { at, ...undefinedClause(p, text, name) };
}
