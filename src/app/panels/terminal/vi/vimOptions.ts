/** The options of `:set` that have an effect, with the values that suit YAML. */
export const DEFAULT_OPTIONS = {
  autoindent: true,
  expandtab: true,
  fileformat: 'unix',
  ignorecase: false,
  list: false,
  number: false,
  paste: false,
  shiftwidth: 2,
  smartcase: false,
  softtabstop: 0,
  tabstop: 2,
  wrap: true,
};

export type VimOptions = Readonly<typeof DEFAULT_OPTIONS>;
type Name = keyof VimOptions;

const SHORT_NAMES: Readonly<Record<string, Name>> = {
  ai: 'autoindent',
  et: 'expandtab',
  ff: 'fileformat',
  ic: 'ignorecase',
  nu: 'number',
  scs: 'smartcase',
  sts: 'softtabstop',
  sw: 'shiftwidth',
  ts: 'tabstop',
};

/** Settings that describe what the editor does anyway. */
const ALWAYS = /^(?:hls|hlsearch|is|incsearch|cul|cursorline|ru|ruler|nocp|nocompatible|mouse=a)$/;

const WIDTH_MAX = 32;

/** The options after a `:set`, and what Vim prints. */
interface Setting {
  readonly options: VimOptions;
  readonly shown: string;
  readonly error?: string;
}

function nameOf(word: string): Name | undefined {
  if (Object.hasOwn(SHORT_NAMES, word)) return SHORT_NAMES[word];
  return Object.hasOwn(DEFAULT_OPTIONS, word) ? (word as Name) : undefined;
}

/** Returns the value that a text means for an option, or undefined if it is not allowed. */
function valueOf(name: Name, text: string): string | number | undefined {
  if (name === 'fileformat') return /^(?:unix|dos)$/.test(text) ? text : undefined;
  const isWidth = typeof DEFAULT_OPTIONS[name] === 'number' && /^\d+$/.test(text);
  const fits = Number(text) <= WIDTH_MAX && (name !== 'tabstop' || Number(text) > 0);
  return isWidth && fits ? Number(text) : undefined;
}

function setOne(options: VimOptions, word: string): Setting {
  if (ALWAYS.test(word)) return { options, shown: '' };
  const [, prefix, given = '', suffix, text] = /^(no|inv)?(\w*)([!?]|[=:](.*))?$/.exec(word) ?? [];
  const name = nameOf(given);
  if (!name) return { options, shown: '', error: `not modelled: the option ${word}` };
  const old = options[name];
  if (typeof old === 'boolean' && text === undefined) {
    if (suffix === '?') return { options, shown: old ? name : `no${name}` };
    const value = suffix === '!' || prefix === 'inv' ? !old : prefix !== 'no';
    return { options: { ...options, [name]: value }, shown: '' };
  }
  if (!prefix && text === undefined) return { options, shown: `${name}=${old}` };
  const value = prefix ? undefined : valueOf(name, text!);
  if (value === undefined) return { options, shown: '', error: `E474: Invalid argument: ${word}` };
  return { options: { ...options, [name]: value }, shown: '' };
}

/** Applies the words after `:set`, up to the first wrong one. */
export function setOptions(options: VimOptions, words: string): Setting {
  let all: Setting = { options, shown: '' };
  for (const word of words.match(/\S+/g) ?? []) {
    const next = setOne(all.options, word);
    all = { ...next, shown: `${all.shown}  ${next.shown}`.trim() };
    if (all.error) break;
  }
  return all;
}

/** Returns the options that the `set` lines of a `.vimrc` give. Other lines and wrong words are skipped. */
export function optionsOf(vimrc: string): VimOptions {
  const lines = [...vimrc.matchAll(/^[\t :]*set? ([^"\n]*)/gm)];
  const words = lines.flatMap(([, line]) => line!.match(/\S+/g) ?? []);
  return words.reduce((options, word) => setOne(options, word).options, DEFAULT_OPTIONS);
}

/** Returns the columns by which `>` shifts a line. */
export function shiftWidth({ shiftwidth, tabstop }: VimOptions): number {
  return shiftwidth || tabstop;
}

/** Returns what the Tab key inserts at a column, counted from 0. */
export function tabText(o: VimOptions, column: number): string {
  if (!o.expandtab || o.paste) return '\t';
  const width = o.softtabstop || o.tabstop;
  return ' '.repeat(width - (column % width));
}
