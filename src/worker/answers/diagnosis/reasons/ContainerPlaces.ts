import type { Container } from '../../../../engine/api/core/pod/containerFields.ts';
import type { PodText } from '../../../../engine/runtime/calls/podTexts.ts';
import { absolutePath, baseName, isWithin } from '../../../../engine/shell/paths.ts';
import type { FieldPath, ObjectField } from '../../../../protocol/problems.ts';
import type { Action } from '../Rule.ts';
import { code } from '../wording.ts';
import type { TemplateContainer, WorkloadSubject } from '../WorkloadSubject.ts';
import { visiblePart } from './invisibleIn.ts';

/** A shorter value of a Secret occurs in other texts by chance. */
const SECRET_MIN = 4;

/** Returns whether a field is in a Secret. */
export const isInSecret = ({ object }: ObjectField): boolean => object.startsWith('Secret/');

/** In most images `/var/run` is a link to `/run`. */
const realPath = (path = ''): string => absolutePath('/', path).replace(/^\/var(?=\/run\b)/, '');

function hasWord(text: string, word: string): boolean {
  const parts = word === '' ? [] : text.split(word);
  return parts.some((after, i) => i > 0 && !/\w/.test(parts[i - 1]!.slice(-1) + after.slice(0, 1)));
}

/** Follows what a program sees, such as a variable or a path, to the object and field that set it. */
export class ContainerPlaces {
  readonly workload: WorkloadSubject;
  readonly container: Container;
  readonly #field: FieldPath;
  readonly #started: Readonly<Record<string, string>>;
  #texts: readonly PodText[] | undefined;

  /** `started` has the variables of the run, whose Secrets may have changed since. */
  constructor(
    workload: WorkloadSubject,
    { container, field }: TemplateContainer,
    started: Readonly<Record<string, string>> = {},
  ) {
    this.workload = workload;
    this.container = container;
    this.#field = field;
    this.#started = started;
  }

  /** Its variables, arguments and mounted files, as the objects have them now. */
  get texts(): readonly PodText[] {
    return (this.#texts ??= this.workload.texts.filter(
      ({ container }) => container === this.container.name,
    ));
  }

  /** The field that decides what runs. */
  get command(): ObjectField {
    const { command, args } = this.container;
    return this.own(command ? 'command' : args ? 'args' : 'image');
  }

  own(...field: FieldPath): ObjectField {
    return { object: this.workload.key, field: [...this.#field, ...field] };
  }

  ofPod(...field: FieldPath): ObjectField {
    return { object: this.workload.key, field: [...this.workload.field, ...field] };
  }

  /** Returns a setting of the security context, where the container or the Pod has it. */
  security(name: string): ObjectField | undefined {
    if (name in (this.container.securityContext ?? {})) return this.own('securityContext', name);
    const isOfPod = name in (this.workload.spec.securityContext ?? {});
    return isOfPod ? this.ofPod('securityContext', name) : undefined;
  }

  limit(resource: string): ObjectField {
    const isOfPod =
      !this.container.resources?.limits?.[resource] &&
      this.workload.spec.resources?.limits?.[resource];
    const field = ['resources', 'limits', resource];
    return isOfPod ? this.ofPod(...field) : this.own(...field);
  }

  /** Returns the entry of `env` for a variable, or the list that would supply it. */
  entry(variable: string | undefined): ObjectField {
    const { env = [], envFrom } = this.container;
    const index = env.findLastIndex(({ name }) => name === variable);
    return index < 0 ? this.own(envFrom ? 'envFrom' : 'env') : this.own('env', index);
  }

  /** Returns the button that renames an entry of `env`, unless that name is taken or something refers to the old one. */
  rename(variable: string, meant: string): Action | undefined {
    const { env = [] } = this.container;
    const has = (wanted: string): boolean => env.some(({ name }) => name === wanted);
    const uses = JSON.stringify(this.container).split(/[^\w$({]+|(?=\$)/);
    const isUsed = ['$', '$(', '${'].some((start) => uses.includes(start + variable));
    if (!this.workload.takesEdits || !has(variable) || has(meant) || isUsed) return undefined;
    const { object, field } = this.entry(variable);
    return {
      button: { en: `Rename it to ${meant}`, ko: `이름을 ${meant}[으로/로] 바꾸기` },
      remedy: {
        do: 'edit',
        object,
        edits: [{ op: 'set', path: [...field, 'name'], value: meant }],
      },
    };
  }

  setting(variable: string | undefined): PodText | undefined {
    return this.texts.find(({ how, where }) => how === 'env' && where === variable);
  }

  /** Returns where the value of a variable is written, also through its `NAME_FILE`. */
  variable(name: string | undefined): ObjectField {
    const value = this.setting(name);
    if (value) return this.#placeOf(value);
    return this.file(this.setting(`${name}_FILE`)?.text ?? '') ?? this.entry(name);
  }

  /** Returns the key behind a mounted file. A line, from 1, is the last step of its field. */
  file(path: string, line?: number): ObjectField | undefined {
    const file = this.texts.find(({ how, where }) => how === 'file' && where === path);
    return file && this.#placeOf(file, line);
  }

  /** Returns the innermost mount that contains a path, with its volume. */
  mount(path: string) {
    const { volumeMounts = [] } = this.container;
    const [mount] = volumeMounts
      .filter(({ mountPath }) => isWithin(realPath(path), realPath(mountPath)))
      .sort((a, b) => b.mountPath!.length - a.mountPath!.length);
    if (!mount) return undefined;
    const { volumes = [] } = this.workload.spec;
    const index = volumes.findIndex(({ name }) => name === mount.name);
    return {
      ...mount,
      path: code(mount.mountPath!),
      volume: volumes[index],
      volumeField: index < 0 ? undefined : this.ofPod('volumes', index),
      at: (...field: FieldPath) => this.own('volumeMounts', volumeMounts.indexOf(mount), ...field),
    };
  }

  /** Returns where a word is written: in the command line, a variable or a mounted file. */
  mention(word: string): ObjectField | undefined {
    const list = (['command', 'args'] as const).find((name) =>
      this.container[name]?.some((text) => hasWord(text, word)),
    );
    if (list) return this.own(list);
    const found = this.texts.find(({ text }) => hasWord(text, word));
    const lines = found?.how === 'file' ? found.text.split('\n') : [];
    return found && this.#placeOf(found, lines.findIndex((line) => hasWord(line, word)) + 1);
  }

  /** Marks a text of the program as code. One that may come from a Secret is left out. */
  quote(text: string | number): string {
    const shown = visiblePart(String(text));
    return code(shown === '' || this.mayBeSecret(shown) ? '…' : shown);
  }

  /** Returns whether a text overlaps a value of a Secret, and is not written openly too. */
  mayBeSecret(text: string): boolean {
    const isOpen =
      JSON.stringify(this.container).includes(text) ||
      this.texts.some((t) => t.holder.startsWith('ConfigMap/') && t.text.includes(text));
    if (isOpen) return false;
    const { env = [], envFrom = [] } = this.container;
    const isSecret = (name: string): boolean => {
      const entry = env.findLast((e) => e.name === name);
      if (entry) return entry.valueFrom?.secretKeyRef !== undefined;
      return (
        envFrom.some((source) => source.secretRef) &&
        !/^(?:PATH|HOME|PGDATA)$|_SERVICE_|_PORT_\d/.test(name)
      );
    };
    const values = [
      ...this.texts.flatMap((t) => (t.holder.startsWith('Secret/') ? t.text : [])),
      ...Object.entries(this.#started).flatMap(([name, value]) => (isSecret(name) ? value : [])),
    ];
    // A shell splits a value into words, and a relative path gains a directory.
    return values
      .map(visiblePart)
      .some(
        (value) =>
          value.includes(baseName(text) || text) ||
          (value.length < SECRET_MIN ? hasWord(text, value) : text.includes(value)),
      );
  }

  #placeOf({ holder, field }: PodText, line = 0): ObjectField {
    if (holder === '') return this.ofPod(...field);
    return { object: holder, field: line > 0 ? [...field, line] : field };
  }
}
