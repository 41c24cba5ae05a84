declare module 'virtual:kubernetes-schema' {
  const schema: object;
  export default schema;
}

declare module 'virtual:kubernetes-shapes' {
  /** How the fields of the built-in kinds nest. Each number is an index of `shapes`, or -1 for any content. */
  const nesting: {
    /** By API version and kind: `apps/v1 Deployment`. */
    readonly kinds: Readonly<Record<string, number>>;
    /** The keys of a struct, `-` for the items of a list, or `*` for any key of a map. A scalar has none. */
    readonly shapes: readonly Readonly<Record<string, number>>[];
  };
  export default nesting;
}

declare module 'monaco-editor/languages/definitions/yaml/yaml' {
  import type { languages } from 'monaco-editor/editor';
  export const conf: languages.LanguageConfiguration;
  export const language: languages.IMonarchLanguage;
}
