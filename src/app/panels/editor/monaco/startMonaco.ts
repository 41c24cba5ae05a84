import * as monaco from 'monaco-editor/editor';
import EditorWorker from 'monaco-editor/editor/editor.worker?worker';
import 'monaco-editor/editor/contrib/suggest/browser/suggestController';
import 'monaco-editor/features/bracketMatching/register';
import 'monaco-editor/features/clipboard/register';
import 'monaco-editor/features/codicon/register';
import 'monaco-editor/features/comment/register';
import 'monaco-editor/features/contextmenu/register';
import 'monaco-editor/features/cursorUndo/register';
import 'monaco-editor/features/find/register';
import 'monaco-editor/features/folding/register';
import 'monaco-editor/features/gotoError/register';
import 'monaco-editor/features/hover/register';
import 'monaco-editor/features/indentation/register';
import 'monaco-editor/features/lineSelection/register';
import 'monaco-editor/features/linesOperations/register';
import 'monaco-editor/features/multicursor/register';
import 'monaco-editor/features/placeholderText/register';
import 'monaco-editor/features/smartSelect/register';
import 'monaco-editor/features/snippet/register';
import 'monaco-editor/features/suggest/register';
import 'monaco-editor/features/toggleTabFocusMode/register';
import 'monaco-editor/features/tokenization/register';
import 'monaco-editor/features/wordHighlighter/register';
import 'monaco-editor/features/wordOperations/register';
import { language } from 'monaco-editor/languages/definitions/yaml/yaml';
import { configureMonacoYaml, type JSONSchema } from 'monaco-yaml';
import builtIn from 'virtual:kubernetes-schema';
import { followSchema } from './followSchema.ts';
import { addHoverHints } from './hoverHints.ts';
import { applyMonacoTheme } from './monacoTheme.ts';
import { addSuggestions } from './suggestions.ts';
import { YAML_NESTING } from './typing.ts';
import YamlWorker from './yaml.worker?worker';
import { withYamlWorker } from './yamlWorker.ts';

let started = false;

const schemasOf = (schema: JSONSchema) => [
  { uri: 'kubarium://schema/all.json', fileMatch: ['**/*.yaml'], schema },
];

/** Prepares Monaco once: workers, YAML with the schema of the served kinds, colours. */
export function startMonaco(): void {
  if (started) return;
  started = true;
  self.MonacoEnvironment = {
    getWorker: (_id, label) => (label === 'yaml' ? new YamlWorker() : new EditorWorker()),
  };
  const yaml = configureMonacoYaml(withYamlWorker(), {
    yamlVersion: '1.1',
    enableSchemaRequest: false,
    isKubernetes: true,
    validate: true,
    completion: false,
    hover: false,
    schemas: schemasOf(builtIn),
  });
  // Monaco's own registration of YAML loads late, and would then replace these rules for Enter.
  monaco.languages.setMonarchTokensProvider('yaml', language);
  monaco.languages.setLanguageConfiguration('yaml', YAML_NESTING);
  followSchema((schema) => yaml.update({ schemas: schemasOf(schema) }));
  addSuggestions();
  addHoverHints();
  applyMonacoTheme();
  const theme = new MutationObserver(applyMonacoTheme);
  theme.observe(document.documentElement, { attributeFilter: ['data-theme'] });
}
