import type { TextError } from '../../../help/errors/manifestAdvice.ts';
import { isMap } from '../../../engine/go/json/jsonValue.ts';
import { fieldPathSteps } from '../../../protocol/fieldPathSteps.ts';
import type { FieldEdit, FieldPath } from '../../../protocol/problems.ts';
import { editDocument, valueAt } from '../apply/editManifest.ts';
import { positionOf } from '../manifest/positionOf.ts';
import { ingressRepair } from './ingressRepairs.ts';
import type { Candidate, LineEdit, Misfit } from './Misfit.ts';
import type { Reading, Trials } from './Reading.ts';
import { similarNames } from './similarNames.ts';

/** Changes of fields that end a misfit. */
interface FieldRepair extends TextError {
  readonly edits: readonly FieldEdit[];
  /** The field to mark, if that is not the misfit's. */
  readonly field?: string;
  /** Another key for that field. */
  readonly renamed?: string;
}

type Rule = (object: unknown, misfit: Misfit) => FieldRepair | undefined;

const SELECTOR = ['spec', 'selector', 'matchLabels'];
const LABELS = ['spec', 'template', 'metadata', 'labels'];

const USUAL_LABEL = /^(?:app|name|run|tier|app\.kubernetes\.io\/(?:name|instance|component))$/;

const PARSES_PER_EDIT = 2;

const set = (path: FieldPath, value: unknown): FieldEdit => ({ op: 'set', path, value });
const fieldOf = ({ message = '' }: Misfit): FieldPath => fieldPathSteps(message.split(': ')[0]!);

/** Returns the edit that adds the selector which apps/v1 requires. The beta versions took it from the template's labels. */
export function selectorEdits(workload: unknown): readonly FieldEdit[] {
  const labels = valueAt(workload, LABELS);
  const isDue = isMap(labels) && !valueAt(workload, ['spec', 'selector']);
  return isDue ? [set(['spec', 'selector'], { matchLabels: labels })] : [];
}

const noSelector: Rule = (workload, { message = '' }) =>
  message.startsWith('spec.selector: Required')
    ? { code: 'noSelector', params: { key: 'selector' }, edits: selectorEdits(workload) }
    : undefined;

/** The template gets the selector's label, unless only its own agrees with the workload's name or labels. */
const otherLabel: Rule = (workload, { code }) => {
  const [wanted, labels] = [SELECTOR, LABELS].map((path) => valueAt(workload, path));
  if (code !== 'unmatched' || !isMap(wanted) || !isMap(labels)) return undefined;
  const key = Object.keys(wanted).find((name) => wanted[name] !== labels[name])!;
  const spare = Object.keys(labels).filter((name) => !(name in wanted));
  const own = key in labels ? key : spare.find((name) => similarNames(name, [key]).length > 0);
  if (own === undefined) return undefined;
  const sides = [
    { path: LABELS, key: own, value: String(labels[own]) },
    { path: SELECTOR, key, value: String(wanted[key]) },
  ];
  const [inTemplate, inSelector] = sides.map((side) =>
    own === key
      ? [['name'], ['labels', key]].some(
          (at) => valueAt(workload, ['metadata', ...at]) === side.value,
        )
      : USUAL_LABEL.test(side.key),
  );
  const [wrong, right] = inTemplate && !inSelector ? sides.toReversed() : sides;
  const part = own === key ? 'value' : 'key';
  return {
    code: wrong!.path === LABELS ? 'unmatched' : 'unmatchedSelector',
    params: { key: `${right!.key}: ${right!.value}`, typed: wrong![part], meant: right![part] },
    field: `${wrong!.path.join('.')}[${wrong!.key}]`,
    edits: own === key ? [set([...wrong!.path, key], right!.value)] : [],
    ...(own !== key && { renamed: right!.key }),
  };
};

/** A mount means the volume with a similar name. Any other may be a volume that is still to be written. */
const otherVolume: Rule = (object, misfit) => {
  if (!/volumeMounts\[\d+\]\.name: Not found/.test(misfit.message ?? '')) return undefined;
  const field = fieldOf(misfit);
  const volumes = valueAt(object, [...field.slice(0, -5), 'volumes']);
  const names = Array.isArray(volumes) ? volumes.map((one) => String(valueAt(one, ['name']))) : [];
  const typed = String(valueAt(object, field));
  const [meant, other] = similarNames(typed, names);
  if (meant === undefined || other !== undefined || names.includes(typed)) return undefined;
  return { code: 'noVolume', params: { typed, meant }, edits: [set(field, meant)] };
};

const RULES = [noSelector, otherLabel, otherVolume];

/** Returns the one edit that turns some lines into others. It replaces at least one line. */
function editBetween(old: readonly string[], now: readonly string[]): LineEdit {
  const most = Math.min(old.length, now.length) - 1;
  let [at, kept] = [0, 0];
  while (at < most && old[at] === now[at]) at++;
  while (at + kept < most && old.at(-1 - kept) === now.at(-1 - kept)) kept++;
  return { at, count: old.length - at - kept, lines: now.slice(at, now.length - kept) };
}

/** What a rule says about a misfit. */
export interface Explanation {
  readonly sentence: TextError;
  /** The index of the line to mark. */
  readonly at: number;
  /** It is missing if it takes too much work, or would damage the text. */
  readonly edit?: Candidate;
}

/** Adds the edit that gives a document another text, if that does no damage. */
function withEdit(
  trials: Trials,
  before: Reading,
  { sentence, at }: Explanation,
  text: string,
): Explanation {
  const edit = { ...sentence, ...editBetween(before.lines, text.split('\n')) };
  return trials.unharmed(before, [edit]) ? { sentence, at, edit } : { sentence, at };
}

/** Explains a misfit that a change of a document's fields ends. */
export function fieldRepair(
  trials: Trials,
  before: Reading,
  misfit: Misfit,
): Explanation | undefined {
  const {
    lines,
    documents: [doc],
  } = before;
  if (!doc?.tree) return undefined;
  const whole = lines.join('\n');
  const ingress = ingressRepair(doc, misfit);
  if (ingress) {
    const text = whole.replace(doc.text, () => ingress.text);
    return withEdit(trials, before, { sentence: ingress.sentence, at: misfit.at }, text);
  }
  const found = RULES.map((rule) => rule(doc.value, misfit)).find(
    (one) => one?.renamed ?? one?.edits.length,
  );
  if (!found) return undefined;
  const { edits, field, renamed, ...sentence } = found;
  const place = field === undefined ? undefined : positionOf(doc, field);
  const at = place ? place.line - 1 : misfit.at;
  if (place && renamed !== undefined) {
    const line =
      lines[at]!.slice(0, place.column - 1) + renamed + lines[at]!.slice(place.endColumn - 1);
    return withEdit(trials, before, { sentence, at }, lines.with(at, line).join('\n'));
  }
  if (!trials.affords(PARSES_PER_EDIT * whole.length)) return { sentence, at };
  return withEdit(trials, before, { sentence, at }, editDocument(whole, doc, edits));
}
