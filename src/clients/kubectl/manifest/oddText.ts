import { resolvesToText } from '../../../engine/go/yaml/yamlScalar.ts';
import { looksLikeUtf16 } from '../../../engine/shell/text/decodeBytes.ts';
import type { OddCharacter } from './oddCharacters.ts';
import { blocks, oddCharacters } from './oddCharacters.ts';
import type { Pasted } from './PastedText.ts';
import { PastedText } from './PastedText.ts';

/** A problem where YAML reads a text differently than it looks, and the fixed text. */
export interface OddText {
  readonly code: Pasted | OddCharacter | 'utf16' | 'template' | 'notText';
  /** The first line that has it, from 1. */
  readonly line: number;
  readonly params: Readonly<Record<string, string>>;
  /** Is undefined when only the author can correct it. */
  readonly fixed?: string;
}

/** `{{` where a key or a value begins, or one of Helm's objects anywhere before a comment. */
const TEMPLATE = /^\s*(?:- +)?(?:[\w./-]+: +)?\{[{%]|^[^#]*\{\{-? *\.(?:Values|Release|Chart)\b/;

/** Keys of maps whose values must be strings. */
const TEXTS =
  /^(\s*)(?:- )?(labels|annotations|matchLabels|nodeSelector|data|stringData):(?:\s+#.*|\s*)$/;
const ENTRY = /^(\s*)([\w./-]+):\s+([^\s"'#[{|>&*!][^#]*?)(?:\s+#.*|\s*)$/;

/** Finds values below such keys, and of environment variables, that are not YAML strings. */
function notTexts(
  lines: readonly string[],
  inBlock: readonly boolean[],
): readonly { at: number; value: string }[] {
  const found: { at: number; value: string }[] = [];
  let texts = -1;
  lines.forEach((line, at) => {
    if (inBlock[at]) return;
    const [, indent = '', key, value] = ENTRY.exec(line) ?? [];
    if (texts >= 0 && line.trim() !== '' && line.search(/\S/) <= texts) texts = -1;
    const begins = TEXTS.exec(line);
    if (begins) texts = begins[1]!.length;
    if (value === undefined || resolvesToText(value)) return;
    const variable = key === 'value' && /^\s*- name:/.test(lines[at - 1] ?? '');
    if (variable || (texts >= 0 && indent.length > texts)) found.push({ at, value });
  });
  return found;
}

/**
 * Finds the text and the characters that chats, terminals, slides and web pages put into a manifest;
 * one note for each kind. Each fixed text is without all that was copied along.
 */
export function oddText(typed: readonly string[]): readonly OddText[] {
  if (looksLikeUtf16(typed.slice(0, 2).join('\n'))) return [{ code: 'utf16', line: 1, params: {} }];
  const { found: pasted, kept } = new PastedText(typed);
  const lines = kept.map((line) => line ?? '');
  const joined = (all: readonly string[]): string =>
    all.filter((_, i) => kept[i] !== undefined).join('\n');
  const found: OddText[] = [...pasted].map(([code, at]) => ({
    code,
    line: at + 1,
    params: {},
    fixed: joined(lines),
  }));
  const inBlock = blocks(lines);
  const template = lines.findIndex((l, i) => !inBlock[i] && TEMPLATE.test(l));
  if (template >= 0) found.push({ code: 'template', line: template + 1, params: {} });
  for (const { code, line, fixed } of oddCharacters(lines))
    found.push({ code, line, params: {}, fixed: joined(fixed) });
  const [first, ...more] = notTexts(lines, inBlock);
  if (first) {
    const wrong = new Map([first, ...more].map(({ at, value }) => [at, value]));
    const quote = (l: string, i: number): string => {
      const value = wrong.get(i);
      return value === undefined ? l : l.replace(/:\s+\S[^#]*?(?=\s+#|\s*$)/, `: "${value}"`);
    };
    const fixed = joined(lines.map(quote));
    found.push({ code: 'notText', line: first.at + 1, params: { value: first.value }, fixed });
  }
  return found;
}
