import i18next from 'i18next';

export type TextNamespace = keyof TextFiles;

type Singular<Key> = Key extends `${infer Stem}_${'one' | 'other'}` ? Stem : Key;

/** The keys of each namespace. A plural is named without its ending. */
export type TextKeys = { [Name in TextNamespace]: Singular<keyof TextFiles[Name]> & string };

/** A key with its namespace: `schedule:filter`. */
export type TextKey = { [Name in TextNamespace]: `${Name}:${TextKeys[Name]}` }[TextNamespace];

/** What follows a prefix in the keys that have it. For `offers:three.` this includes `comment`. */
export type KeyAfter<Prefix extends string, Key = TextKey> = Key extends `${Prefix}${infer Rest}`
  ? Rest
  : never;

type Values = { readonly ns?: never; readonly [name: string]: unknown };

/**
 * i18next's `t` with checked keys. The library's own types also parse every text for its
 * placeholders, which more than doubles the time of the type check.
 */
export interface Translate<Name extends TextNamespace = never> {
  <Other extends TextNamespace>(
    key: TextKeys[Other],
    values: { readonly ns: Other; readonly [name: string]: unknown },
  ): string;
  /** For a key that is made from the cluster's data, and may have no text. */
  (
    key: string,
    values: { readonly defaultValue: string; readonly [name: string]: unknown },
  ): string;
  /** The second key is the fallback. */
  (keys: readonly [string, TextKeys[Name]], values?: Values): string;
  (key: TextKeys[Name] | TextKey, values?: Values): string;
}

/** The language of `translate`, if it is not the page's. */
let lng: string | undefined;

/** Returns the language in which `translate` answers. */
export const wordingLanguage = (): string => lng ?? i18next.language;

/** Runs a function whose texts are in another language, which must be loaded. */
export function inLanguage<Result>(language: string, word: () => Result): Result {
  lng = language;
  try {
    return word();
  } finally {
    lng = undefined;
  }
}

/** Translates outside of components, which use `useTranslation`. */
export const translate = ((key: string, values?: Record<string, unknown>) =>
  // oxlint-disable-next-line no-restricted-properties -- this is the checked replacement
  i18next.t(key, lng ? { ...values, lng } : values)) as Translate;

/** Returns whether a loaded text has this key, which includes the namespace. */
export function hasText(key: string): key is TextKey {
  return i18next.exists(key);
}

/**
 * Accepts a key with a part that comes from data, such as a code from the worker. The type checker
 * can only verify that some text matches the key's fixed parts.
 */
export function computedKey<Key extends string>(key: Key) {
  return key as unknown as [Extract<TextKey, Key>] extends [never] ? 'no text matches' : TextKey;
}
