import { NotModelled } from '../../../../engine/shell/ToolError.ts';
import type { FlagType, GivenFlag } from '../../../../engine/go/flags.ts';
import { goBool, parseFlags } from '../../../../engine/go/flags.ts';
import { fail } from './KubeadmError.ts';

/** The flags of a command, as words `name` or `name:TYPE`. */
export interface FlagWords {
  readonly modelled: string;
  /** Real flags that are refused by name. */
  readonly others?: string;
}

const TYPES: Readonly<Record<string, FlagType>> = { b: 'bool', d: 'duration', i: 'int', l: 'list' };
const SHORTHANDS = { f: 'force', y: 'yes', o: 'output', v: 'v' };
const OF_ALL = 'rootfs add-dir-header:b log-file log-file-max-size one-output:b skip-headers:b';

function typesOf(words: string): ReadonlyMap<string, FlagType> {
  return new Map(
    (words.match(/\S+/g) ?? []).map((word) => {
      const [name = '', type = ''] = word.split(':');
      return [name, TYPES[type] ?? 'string'];
    }),
  );
}

/** The flags and operands of one of kubeadm's commands. */
export class CommandLine {
  readonly operands: readonly string[];
  readonly #flags: readonly GivenFlag[];

  constructor(args: readonly string[], words: FlagWords) {
    const modelled = typesOf(`${words.modelled} v:i`);
    const others = typesOf(`${words.others ?? ''} ${OF_ALL}`);
    const typeOf = (name: string) => modelled.get(name) ?? others.get(name);
    const parsed = parseFlags(args, { typeOf, shorthands: SHORTHANDS });
    if ('error' in parsed) fail(parsed.error);
    const refused = parsed.flags.find(({ name }) => !modelled.has(name));
    if (refused) throw new NotModelled(`the flag --${refused.name}`);
    this.#flags = parsed.flags;
    this.operands = parsed.operands;
  }

  /** The names of the given flags, sorted. */
  get given(): readonly string[] {
    return [...new Set(this.#flags.map((f) => f.name))].sort();
  }

  text(name: string): string | undefined {
    return this.#flags.findLast((f) => f.name === name)?.value;
  }

  isOn(name: string, fallback = false): boolean {
    return goBool(this.text(name) ?? '') ?? fallback;
  }

  list(name: string): readonly string[] {
    return this.#flags.flatMap((f) => (f.name === name && f.value.match(/[^,]+/g)) || []);
  }

  /** Refuses a flag that is modelled only with one value. */
  expect(name: string, value: string): void {
    if ((this.text(name) ?? value) !== value)
      throw new NotModelled(`--${name} with another value than ${value}`);
  }
}
