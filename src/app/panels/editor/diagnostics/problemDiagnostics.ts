import { fieldPlace, writtenObjects } from '../../../../kubectl/apply/fieldPlace.ts';
import type { Finding, Worded } from '../../../../protocol/problems.ts';
import { problemKey } from '../../../base/stores/problemStore.ts';
import type { Diagnostic } from './Diagnostic.ts';

/** A longer text is not parsed, because this runs after every line. */
const PARSED_MAX = 100_000;

interface Place {
  readonly text: string;
  readonly namespace: string;
  /** What each problem underlined when it was first listed, by its key. New problems are added. */
  readonly firstWords: Map<string, string>;
}

/** Returns the cluster's problems whose fields are in a text, and have not been edited since. */
export function problemDiagnostics(
  problems: readonly Finding[],
  { text, namespace, firstWords }: Place,
  language: keyof Worded,
): readonly Diagnostic[] {
  if (text.length > PARSED_MAX) return [];
  const lines = text.split('\n');
  return problems.flatMap((problem, index): readonly Diagnostic[] => {
    const { id, object, field, value, tone, says, caveat, storage, remedy } = problem;
    // A disk on a failed node is no mistake in the file.
    if (storage && field.length === 0) return [];
    const written = writtenObjects(text, namespace).get(object);
    const inFile = written?.doc.tree?.getIn([...written.prefix, ...field]);
    // After `kubectl set image`, the mistake is in the cluster and not in the file.
    if (value && typeof inFile === 'string' && inFile !== value) return [];
    const place = fieldPlace(text, object, field, namespace);
    if (!place) return [];
    const word = lines[place.line - 1]?.slice(place.column - 1, place.endColumn - 1) ?? '';
    const key = problemKey(problem);
    if ((firstWords.get(key) ?? word) !== word) return [];
    firstWords.set(key, word);
    const sentence = caveat ? `${says[language]} ${caveat[language]}` : says[language];
    const repair = remedy.do === 'line' ? undefined : ({ do: 'remedy', problem } as const);
    return [
      {
        code: id,
        group: 'problem',
        tone,
        line: place.line,
        word,
        sentence,
        repair,
        number: index + 1,
      },
    ];
  });
}
