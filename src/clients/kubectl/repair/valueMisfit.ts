import type { Scalar } from 'yaml';
import { decode } from '../../../engine/api/fields/decode.ts';
import type { Field, Struct } from '../../../engine/api/fields/Field.ts';
import type { TextError } from '../../../help/errors/manifestAdvice.ts';
import { hasLoneLetter, latinKeys } from './latinKeys.ts';
import type { Replacement } from './Misfit.ts';
import { similarNames } from './similarNames.ts';

/** What is wrong with a word, and the words to try in its place. */
export interface WordMisfit extends TextError {
  readonly replacements?: readonly Replacement[];
}

const EXPECTED = {
  string: 'needsString',
  bool: 'needsBoolean',
  int32: 'needsInteger',
  int64: 'needsInteger',
  float64: 'needsValue',
  time: 'needsTime',
  microTime: 'needsTime',
  quantity: 'needsQuantity',
  intOrString: 'needsValue',
  bytes: 'needsBase64',
  any: 'needsValue',
  struct: 'needsMap',
  map: 'needsMap',
  list: 'needsList',
} as const satisfies Record<Field['type'], TextError['code']>;

/** The fields of a larger struct do not fit in a sentence. */
const NAMED_MAX = 3;

/** The API server accepts Hangul in some of these fields, but nothing has such a name. */
const NEVER_KOREAN = /^(?:image|key|path|name|\w+Name|\w+Path)$/;

/** Says what a field takes. */
export function expectation({ type, struct }: Field, key: string): TextError {
  const names = Object.keys(struct?.().fields ?? {});
  if (names.length > 0 && names.length <= NAMED_MAX)
    return { code: 'needsFields', params: { key, fields: names.join(', ') } };
  return { code: EXPECTED[type], params: { key } };
}

/** Offers another word for a scalar, in the same quotes. */
export function replacement(
  word: Scalar,
  meant: string,
  code: TextError['code'] = 'slip',
  params: TextError['params'] = {},
): Replacement {
  const quote = word.type === 'QUOTE_DOUBLE' ? '"' : word.type === 'QUOTE_SINGLE' ? "'" : '';
  const typed = word.source!;
  const cause = latinKeys(typed) === typed ? code : 'hangul';
  return { code: cause, params: { typed, meant, ...params }, text: quote + meant + quote };
}

/** Offers each name of which a word may be a typing error. */
export function spellings(word: Scalar, names: readonly string[]): readonly Replacement[] {
  return similarNames(String(word.value), names).map((name) => replacement(word, name));
}

/** Offers the Latin letters on the keys of a word, unless it may be Korean and the `document` does not have them. */
export function inLatin(word: Scalar, document = ''): readonly Replacement[] {
  const [typed, meant] = [word.source!, latinKeys(word.source!)];
  if (/\s/.test(typed)) return [];
  const isKnown = meant !== typed && document.split(/[^\w./-]+/).includes(meant);
  return hasLoneLetter(typed) || isKnown ? [replacement(word, meant)] : [];
}

/** Describes a word that is none of a field's values. */
export function notOneOf(word: Scalar, key: string, values: readonly string[]): WordMisfit {
  const params = { key, typed: word.source!, values: values.filter(Boolean).join(', ') };
  return { code: 'notOneOf', params, replacements: spellings(word, values) };
}

/** Offers a rejected string as a number, such as a port, or else as a DNS name. */
export function rewritings(word: Scalar): readonly Replacement[] {
  const typed = word.source!;
  if (word.type !== 'PLAIN' && /^\d+$/.test(typed))
    return [{ code: 'unquote', params: { value: typed }, text: typed }];
  const name = typed.toLowerCase().replace(/[_ ]/g, '-');
  return /^[a-z][\da-z.-]*$/.test(name) && name !== typed ? [replacement(word, name, 'name')] : [];
}

const holders = new WeakMap<Field, Struct>();

/** Asks the API server's decoder, which reads only whole structs. */
function decodes(field: Field, value: unknown): boolean {
  if (!holders.has(field)) holders.set(field, { go: '', fields: { value: field } });
  return decode(holders.get(field)!, { value }).error === undefined;
}

/** Reads a quantity's unit as people write it. */
function intendedQuantity(typed: string, key: string): string | undefined {
  const [, amount, unit = ''] =
    /^(\d+(?:\.\d+)?) ?([a-z]+)$/.exec(latinKeys(typed).toLowerCase()) ?? [];
  if (!key.endsWith('cpu'))
    return /^[kmgt]i?b?$/.test(unit) ? `${amount}${unit[0]!.toUpperCase()}i` : undefined;
  if (/^(?:cores?|v?cpus?)$/.test(unit)) return amount;
  return unit.startsWith('m') ? `${amount}m` : undefined;
}

/** Finds a valid quantity that is off by a factor of a million or more. */
function implausible(word: Scalar, key: string): WordMisfit | undefined {
  const typed = word.source!;
  const isSize = /(?:memory|storage|sizeLimit)$/.test(key);
  const code =
    (isSize && /^[1-9]\d{0,4}m$/.test(typed) && 'millibytes') ||
    (isSize && /^[1-9]\d{1,3}$/.test(typed) && 'fewBytes') ||
    (key.endsWith('cpu') && /^[1-9]\d*[MG]i?$/.test(typed) && 'manyCpus');
  if (!code) return undefined;
  const meant = intendedQuantity(typed, key);
  return { code, params: { typed }, replacements: meant ? [replacement(word, meant, code)] : [] };
}

/** Returns other ways to write a scalar that its field cannot decode. */
function conversions(word: Scalar, { type }: Field, key: string): readonly Replacement[] {
  const typed = word.source!;
  const bare = (meant: string): Replacement => ({ ...replacement(word, meant), text: meant });
  if (type === 'string') return [{ code: 'notText', params: { value: typed }, text: `"${typed}"` }];
  if (type === 'list' && /^[\w/][^\s,]*$|^-\S*$/.test(typed)) {
    const item = word.type === 'PLAIN' ? typed : JSON.stringify(typed);
    return [{ code: 'brackets', params: { key }, text: `[${item}]` }];
  }
  if (type === 'quantity') {
    const meant = intendedQuantity(typed, key);
    return meant ? [replacement(word, meant, 'unit')] : [];
  }
  if (type !== 'bool' && !type.startsWith('int')) return [];
  if (word.type !== 'PLAIN' && /^-?\w+$/.test(typed))
    return [{ code: 'unquote', params: { value: typed }, text: typed }];
  if (type === 'bool') return spellings(word, ['true', 'false']);
  return key.endsWith('Seconds') && /^\d+s$/.test(typed) ? [bare(typed.slice(0, -1))] : [];
}

/** Finds a number with a letter that the Korean input method has left behind. A whole syllable may be a unit. */
function strayLetter({ source: typed = '' }: Scalar): WordMisfit | undefined {
  const [, meant] = /^[ㄱ-ㅣ]*(\d+)[ㄱ-ㅣ]*$/.exec(typed) ?? [];
  if (meant === undefined || meant === typed) return undefined;
  const sentence = { code: 'strayLetter', params: { typed, meant } } as const;
  return { ...sentence, replacements: [{ ...sentence, text: meant }] };
}

/** Returns what is wrong with a scalar as the value of a field, or of a key that the author chose. */
export function valueMisfit(
  word: Scalar,
  field: Field,
  key: string,
  isFreeKey: boolean,
): WordMisfit | undefined {
  const { value } = word;
  if (field.type === 'string' && typeof value === 'string') {
    const isListed = !field.enum || value === '' || field.enum.includes(value);
    if (!isListed) return notOneOf(word, key, field.enum);
    const isNone = key === 'clusterIP' && value !== 'None';
    const [meant] = isNone
      ? spellings(word, ['None'])
      : !isFreeKey && NEVER_KOREAN.test(key)
        ? inLatin(word)
        : [];
    return meant && { code: meant.code, params: meant.params, replacements: [meant] };
  }
  const stray = field.type.startsWith('int') && strayLetter(word);
  if (stray) return stray;
  if (!decodes(field, value))
    return { ...expectation(field, key), replacements: conversions(word, field, key) };
  return field.type === 'quantity' ? implausible(word, key) : undefined;
}
