declare module 'virtual:kubernetes-schema' {
  const schema: object;
  export default schema;
}

declare module 'virtual:kubernetes-shapes' {
  /** How the fields of the built-in kinds nest, in the notation of `writing/readShapes.ts`. */
  const nesting: string;
  export default nesting;
}

declare module 'monaco-editor/languages/definitions/yaml/yaml' {
  import type { languages } from 'monaco-editor/editor';
  export const conf: languages.LanguageConfiguration;
  export const language: languages.IMonarchLanguage;
}
