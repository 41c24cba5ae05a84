declare module 'virtual:kubernetes-schema' {
  import type { JSONSchema } from 'monaco-yaml';
  const schema: JSONSchema;
  export default schema;
}

declare module 'monaco-editor/languages/definitions/yaml/yaml' {
  import type { languages } from 'monaco-editor/editor';
  export const language: languages.IMonarchLanguage;
}
