import type { FlagSet, FlagType } from '../go/flags.ts';

/**
 * All real flags of a program, or all keys of its configuration file (nested ones with dots), as words
 * `name[:TYPE][=VALUE]`. TYPE is b(ool), i(nt), f(loat), d(uration) or l(ist); without one it is a string.
 */
export interface SettingTable extends Omit<FlagSet, 'typeOf'> {
  /** Those that take effect. VALUE is the default. */
  readonly modelled: string;
  /** Those that are reported as not modelled, except with VALUE, which is how the simulation behaves. `*` is any. */
  readonly others: string;
}

/** An entry of a `SettingTable`. */
export interface Setting {
  readonly type: FlagType;
  readonly isModelled: boolean;
  readonly usual: string | undefined;
}

const TYPES: Readonly<Record<string, FlagType>> = {
  b: 'bool',
  i: 'int',
  f: 'float',
  d: 'duration',
  l: 'list',
};

const parsed = new WeakMap<SettingTable, ReadonlyMap<string, Setting>>();

function entriesOf(words: string, isModelled: boolean): readonly (readonly [string, Setting])[] {
  return [...words.matchAll(/([^\s:=]+)(?::(\w))?(?:=(\S*))?/g)].map(([, name, type, usual]) => [
    name!,
    { type: TYPES[type ?? ''] ?? 'string', isModelled, usual },
  ]);
}

/** Returns the settings of a table by name. */
export function settingsOf(table: SettingTable): ReadonlyMap<string, Setting> {
  if (!parsed.has(table)) {
    const all = [...entriesOf(table.others, false), ...entriesOf(table.modelled, true)];
    parsed.set(table, new Map(all));
  }
  return parsed.get(table)!;
}

/** Returns whether a value asks for something that the simulation does not do. */
export function isUnmodelled({ isModelled, usual }: Setting, value: string): boolean {
  return !isModelled && usual !== '*' && usual !== value;
}
