import type { KubeObject } from '../../../../engine/api/meta/ObjectMeta.ts';
import { equalJson } from '../../../../engine/go/json/jsonValue.ts';
import { valueAt } from '../../../../clients/kubectl/apply/editManifest.ts';
import { fieldPlace, writtenObjects } from '../../../../clients/kubectl/apply/fieldPlace.ts';
import { asApplied, readableLastApplied } from '../../../../engine/kubectl/apply/lastApplied.ts';
import type { Finding, Worded } from '../../../../protocol/problems.ts';
import type { Diagnostic } from './Diagnostic.ts';

/** A longer text is not parsed, because this runs after every line. */
const PARSED_MAX = 100_000;

interface Place {
  readonly text: string;
  readonly namespace: string;
  /** The objects that have the problems, by key. */
  readonly stored: Readonly<Record<string, KubeObject | undefined>>;
}

/** Narrows a selector to its first label that is wrong, and a backend's port to its number. */
function fieldToChange({ id, field, selector, remedy }: Finding): Finding['field'] {
  if (id === 'ingress-port-missing') return [...field, 'number'];
  const keys = Object.keys(selector ?? {});
  const right = remedy.do === 'edit' ? valueAt(remedy.edits, [0, 'value']) : undefined;
  const wrong = keys.find((key) => selector![key] !== valueAt(right, [key]));
  return wrong && (right ?? keys.length === 1) ? [...field, wrong] : field;
}

/** Words a problem, without its place and its repair. */
export function unplacedProblem(
  { id, tone, says, caveat }: Finding,
  index: number,
  language: keyof Worded,
): Diagnostic {
  const sentence = caveat ? `${says[language]} ${caveat[language]}` : says[language];
  return { code: id, group: 'problem', tone, line: 0, sentence, number: index + 1 };
}

/** Returns the cluster's problems whose fields are in a text, and have not been edited since their Apply. */
export function problemDiagnostics(
  problems: readonly Finding[],
  { text, namespace, stored }: Place,
  language: keyof Worded,
): readonly Diagnostic[] {
  if (text.length > PARSED_MAX) return [];
  const lines = text.split('\n');
  return problems.flatMap((problem, index): readonly Diagnostic[] => {
    const { object, field, value, storage, remedy } = problem;
    // A disk on a failed node is no mistake in the file.
    if (storage && field.length === 0) return [];
    const written = writtenObjects(text, namespace).get(object);
    const inFile = written?.doc.tree?.getIn([...written.prefix, ...field]);
    // After `kubectl set image`, the mistake is in the cluster and not in the file.
    if (value && typeof inFile === 'string' && inFile !== value) return [];
    const place = fieldPlace(text, object, fieldToChange(problem), namespace);
    if (!written || !place) return [];
    const applied = readableLastApplied(stored[object] ?? {});
    const [then, now] = [applied, asApplied(written.info.object)].map((one) => valueAt(one, field));
    if ('kind' in applied && field.length > 0 && !equalJson(then, now)) return [];
    const word = lines[place.line - 1]?.slice(place.column - 1, place.endColumn - 1) ?? '';
    const repair = remedy.do === 'line' ? undefined : ({ do: 'remedy', problem } as const);
    const { line, column } = place;
    return [{ ...unplacedProblem(problem, index, language), line, column, word, repair }];
  });
}
