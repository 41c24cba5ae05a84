/** Replaces the library's types, so that `t` accepts only the keys of `TextFiles`. */
declare module 'react-i18next' {
  type TextNamespace = import('../kit/translate.ts').TextNamespace;

  export const initReactI18next: import('i18next').ThirdPartyModule;

  /** A key without a namespace belongs to the first one. */
  export function useTranslation<Name extends TextNamespace>(
    namespaces: Name | readonly [Name, ...TextNamespace[]],
  ): {
    readonly t: import('../kit/translate.ts').Translate<Name>;
    readonly i18n: Omit<import('i18next').i18n, 't'>;
    readonly ready: boolean;
  };
}
