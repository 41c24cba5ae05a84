import * as monaco from 'monaco-editor/editor';
import i18next from 'i18next';
import { fetchLate } from '../../../base/kit/fetchLate.ts';
import { useInExam } from '../../../base/stores/lessonStore.ts';
import { explainField } from '../writing/explainField.ts';
import { schemaFor } from './followSchema.ts';
import { loadHints } from './loadHints.ts';
import { PROBLEM_MARKERS } from './ProblemMarks.tsx';

async function helpOn(messages: readonly string[]): Promise<readonly string[]> {
  if (messages.length === 0 || useInExam.getState()) return [];
  // If the download fails, the hover still has the message itself.
  const catalog = await fetchLate(() => import('../../../../errors/catalog.ts')).catch(
    () => undefined,
  );
  if (!catalog) return [];
  const language = i18next.language === 'ko' ? 'ko' : 'en';
  return messages.map((each) => (catalog.explainMessage(each) ?? catalog.OTHER_ERROR)[language]);
}

/** Adds to the hover what to do about a problem under the pointer, and the meaning of the field. */
export function addHoverHints(): void {
  monaco.languages.registerHoverProvider('yaml', {
    async provideHover(model, position) {
      const text = model.getLinesContent();
      const [schema, hints] = await Promise.all([schemaFor(model), loadHints()]);
      const problems = monaco.editor
        .getModelMarkers({ resource: model.uri })
        .filter((m) => m.owner !== PROBLEM_MARKERS && monaco.Range.containsPosition(m, position));
      const lines = new Set(await helpOn(problems.map(({ message }) => message)));
      const place = { line: position.lineNumber - 1, column: position.column - 1 };
      const sentence = schema && explainField(text, place, schema, hints);
      if (sentence) lines.add(sentence);
      return { contents: [...lines].map((value) => ({ value })) };
    },
  });
}
