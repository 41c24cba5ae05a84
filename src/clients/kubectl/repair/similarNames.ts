import type { Struct } from '../../../engine/api/fields/Field.ts';
import { isMistyped } from '../../../engine/api/helpers/isSlip.ts';
import { latinKeys } from './latinKeys.ts';

/** Returns the names of which a word may be a typing error. A difference in case alone comes first. */
export function similarNames(word: string, names: readonly string[]): readonly string[] {
  const typed = latinKeys(word).toLowerCase();
  const same = names.filter((name) => name.toLowerCase() === typed);
  return same.length > 0 ? same : names.filter((name) => isMistyped(typed, name.toLowerCase()));
}

const WORDS_MAX = 200;

/** Each line is tried in each open block of many layouts, so the same words come again and again. */
const recent = new WeakMap<Struct, Map<string, readonly string[]>>();

/** Returns the fields of a struct of which a word may be a typing error. */
export function similarFields(struct: Struct, word: string): readonly string[] {
  if ((recent.get(struct)?.size ?? WORDS_MAX) >= WORDS_MAX) recent.set(struct, new Map());
  const words = recent.get(struct)!;
  if (!words.has(word)) words.set(word, similarNames(word, Object.keys(struct.fields)));
  return words.get(word)!;
}
