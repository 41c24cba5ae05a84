import type { Lines } from '../Conversion.ts';
import type { Item } from '../read/Item.ts';
import { quoted } from '../read/quoted.ts';
import { splitCommand } from '../read/splitCommand.ts';
import { withServiceNames } from './hosts.ts';
import type { Member, Project } from './Project.ts';
import { useShared } from './Project.ts';

/** Keeps the kubelet from replacing `$(NAME)` and `$$` in a command or a value. */
export function unexpanded(text: string): string {
  return text.replace(/\$(?=\$|\([\w.-]+\))/g, '$$$$');
}

/** Returns the words of `command`, `entrypoint` or a hook. */
export function commandWords(project: Project, by: Member, item: Item): readonly string[] {
  const split = item.isList
    ? { words: item.list().map((word) => word.text()), dropped: '' }
    : splitCommand(item.text());
  if (!split)
    return item.refuse({ en: 'a command with matching quotes', ko: '따옴표가 닫힌 명령' });
  const { words, dropped } = split;
  if (dropped !== '')
    project.file.leftOut(item, {
      en: `**${quoted(dropped)} is left out,** just as in Compose, because the command does not run in a shell. To use shell syntax, wrap the command in \`sh -c\`.`,
      ko: `**${quoted(dropped)}[은/는] Compose에서처럼 빠집니다.** 셸 없이 실행하기 때문입니다. \`sh -c\` 명령을 쓰세요.`,
    });
  return words.map((word, i) =>
    withServiceNames(project, word, { by, at: item, before: words[i - 1] }),
  );
}

const SECRET_NAME = /passw(?:or)?d$|secret(?:_key)?$|token$|(?:api|private)_key$/i;

/** Notes the first of some variables that looks secret and has a value. */
function noteSecret(
  { file }: Project,
  at: Lines,
  values: Iterable<readonly [string, string]>,
): void {
  const [name] = [...values].find(([key, value]) => value !== '' && SECRET_NAME.test(key)) ?? [];
  if (name === undefined) return;
  file.changed(at, {
    en: `**The value of ${quoted(name)} appears in the manifests as plain text.** Move it to a Secret before you share them.`,
    ko: `**${quoted(name)} 값이 매니페스트에 그대로 들어갑니다.** 공유하기 전에 Secret으로 옮기세요.`,
  });
}

/** A variable's value, and the line that sets it. */
type Settings = Map<string, readonly [value: string, at: Item]>;

/** Returns the variables of a service's `environment`. Of two with one name the later one counts. */
function ownVariables(project: Project, by: Member): Settings {
  const { file } = project;
  const pairs = by.item.get('environment')?.pairs() ?? [];
  const settings: Settings = new Map();
  for (const [name, written, at] of new Map(pairs.map((pair) => [pair[0], pair])).values()) {
    const value = written ?? file.variable(name, at.line);
    if (written === undefined && !value) file.unset(name, at.line);
    if (value === undefined) continue;
    settings.set(name, [value, at]);
    // The file that is shared did not have this value.
    if (written === undefined || /\$[{\w]/.test(at.value as string))
      noteSecret(project, at, [[name, value]]);
  }
  return settings;
}

function noteMissing({ file }: Project, at: Item, path: string, isRequired: boolean): void {
  const says = {
    en: `**${quoted(path)} was not found,** so its variables are missing. Add the file and convert again.`,
    ko: `**${quoted(path)}[을/를] 찾을 수 없어** 그 안의 변수가 빠집니다. 파일을 추가한 뒤 다시 변환하세요.`,
  };
  if (isRequired) file.leftOut(at, says);
  else file.changed(at, says);
}

/** The keys that a ConfigMap can have. */
const KEY = /^(?!\.\.|\.$)[\w.-]{1,253}$/;

/** The names that a container's variables can have: printable ASCII without `=`. */
const NAME = /^[ -<>-~]+$/;

/** Returns the ConfigMap of an env file. Services share it if the file gives them the same values. */
function envConfigMap(project: Project, by: Member, at: Item, [path, data]: [string, object]) {
  const id = `env_file ${project.file.inside(path)} ${JSON.stringify(data)}`;
  return useShared(project, by, { id, from: [at] }, () => ({
    object: {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: project.dataNames.take(project.file.inside(path)!) },
      data,
    },
    purpose: {
      en: `holds the variables from ${quoted(path)}; passwords belong in a Secret`,
      ko: `${quoted(path)}의 변수입니다. 비밀번호는 Secret에 두세요`,
    },
  })).object;
}

/** Returns a container's `env`, and its `envFrom` with a ConfigMap for each `env_file`. */
export function environmentOf(
  project: Project,
  by: Member,
): { readonly env: readonly object[]; readonly envFrom: readonly object[] } {
  const { file } = project;
  const own = ownVariables(project, by);
  const environment = new Map([...own].map(([name, [value]]) => [name, value]));
  const earlier = new Map<string, string>();
  /** The variables of env files that no ConfigMap can hold, such as `list[0]`. */
  const loose: Settings = new Map();
  const envFrom = (by.item.get('env_file')?.oneOrList() ?? []).flatMap((at) => {
    const option = (key: string): Item | undefined => (at.isMap ? at.get(key) : undefined);
    const path = (option('path') ?? at).path();
    const isRequired = option('required')?.flag() ?? true;
    const isRaw = option('format')?.text() === 'raw';
    const values = file.envFile(path, at.line, { isRaw, environment, earlier });
    if (!values) {
      noteMissing(project, at, path, isRequired);
      return [];
    }
    noteSecret(project, at, values);
    const data: [string, string][] = [];
    for (const [variable, value] of values) {
      earlier.set(variable, value);
      if (!KEY.test(variable)) loose.set(variable, [value, at]);
      else data.push([variable, withServiceNames(project, value, { by, at, variable })]);
    }
    const { metadata } = envConfigMap(project, by, at, [path, Object.fromEntries(data)]);
    return [{ configMapRef: metadata }];
  });
  const env = [...new Map([...loose, ...own])].flatMap(([name, [value, at]]) => {
    if (NAME.test(name))
      return {
        name,
        value: unexpanded(withServiceNames(project, value, { by, at, variable: name })),
      };
    file.leftOut(at, {
      en: `**The variable ${quoted(name)} is left out:** Kubernetes allows only ASCII characters in variable names. Rename the variable.`,
      ko: `**변수 ${quoted(name)}[은/는] 빠집니다.** 쿠버네티스의 변수 이름에는 ASCII 문자만 쓸 수 있습니다. 이름을 바꾸세요.`,
    });
    return [];
  });
  return { env, envFrom };
}
