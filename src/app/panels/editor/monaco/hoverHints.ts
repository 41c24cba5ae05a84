import * as monaco from 'monaco-editor/editor';
import i18next from 'i18next';
import { hasText, translate } from '../../../base/kit/translate.ts';
import { explanationKey } from '../../../base/kit/reasons.ts';
import { PROBLEM_MARKERS } from './ProblemMarks.tsx';

/**
 * Adds lines in the visitor's language to the editor's English hover: what to do about a problem under
 * the pointer, and the meaning of a common field.
 */
export function addHoverHints(): void {
  monaco.languages.registerHoverProvider('yaml', {
    async provideHover(model, position) {
      await i18next.loadNamespaces(['hints', 'reasons']);
      const word = model.getWordAtPosition(position)?.word;
      const [, field] = /^[\s-]*(\w+):/.exec(model.getLineContent(position.lineNumber)) ?? [];
      const problems = monaco.editor
        .getModelMarkers({ resource: model.uri })
        .filter((m) => m.owner !== PROBLEM_MARKERS && monaco.Range.containsPosition(m, position));
      const keys = problems.map((m) => `reasons:${explanationKey(m.message) ?? 'other'}`);
      if (word === field) keys.push(`hints:${field}`);
      return {
        contents: [...new Set(keys.filter(hasText))].map((key) => ({ value: translate(key) })),
      };
    },
  });
}
