import * as monaco from 'monaco-editor/editor';
import EditorWorker from 'monaco-editor/editor/editor.worker?worker';
import 'monaco-editor/editor/contrib/suggest/browser/suggestController';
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
import 'monaco-editor/features/wordOperations/register';
import { conf, language } from 'monaco-editor/languages/definitions/yaml/yaml';
import { addHoverHints } from './hoverHints.ts';
import { applyMonacoTheme } from './monacoTheme.ts';
import { addSuggestions } from './suggestions.ts';
import { YAML_NESTING } from './typing.ts';

let started = false;

/** Prepares Monaco once: its worker, YAML with the schema of the served kinds, colours. */
export function startMonaco(): void {
  if (started) return;
  started = true;
  self.MonacoEnvironment = { getWorker: () => new EditorWorker() };
  // Monaco's own registration of YAML loads late, and would then replace these rules for Enter.
  monaco.languages.register({ id: 'yaml' });
  monaco.languages.setMonarchTokensProvider('yaml', language);
  monaco.languages.setLanguageConfiguration('yaml', { ...conf, ...YAML_NESTING });
  addSuggestions();
  addHoverHints();
  applyMonacoTheme();
  const theme = new MutationObserver(applyMonacoTheme);
  theme.observe(document.documentElement, { attributeFilter: ['data-theme'] });
}
