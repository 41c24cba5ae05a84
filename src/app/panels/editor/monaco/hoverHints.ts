import * as monaco from 'monaco-editor/editor';
import { explainField } from '../writing/explainField.ts';
import { loadHints } from './loadHints.ts';
import { schemaFor } from './schemaFor.ts';

/** Adds to the hover the meaning of the field under the pointer. */
export function addHoverHints(): void {
  monaco.languages.registerHoverProvider('yaml', {
    async provideHover(model, position) {
      const text = model.getLinesContent();
      const [schema, hints] = await Promise.all([schemaFor(model), loadHints()]);
      const place = { line: position.lineNumber - 1, column: position.column - 1 };
      const value = schema && explainField(text, place, schema, hints);
      return { contents: value ? [{ value }] : [] };
    },
  });
}
