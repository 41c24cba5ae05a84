/** Returns a valid language tag for a locale name, which may be in POSIX form: `ko_KR.UTF-8`. */
export function languageTag(locale: string): string {
  try {
    return Intl.getCanonicalLocales(locale.replace(/[.@].*/, '').replaceAll('_', '-'))[0]!;
  } catch {
    return 'en-US';
  }
}

/**
 * Makes `navigator.language` a valid tag. Browsers on Linux can report `en-US@posix` or `C`, and
 * libraries pass the value to `Intl`, which throws.
 */
export function repairLocale(): void {
  const value = languageTag(navigator.language);
  if (value !== navigator.language) Reflect.defineProperty(navigator, 'language', { value });
}
