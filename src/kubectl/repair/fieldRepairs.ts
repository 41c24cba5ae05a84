import type { TextError } from '../../errors/manifestAdvice.ts';
import { isMap } from '../../go/json/jsonValue.ts';
import { fieldPathSteps } from '../../protocol/fieldPathSteps.ts';
import type { FieldEdit, FieldPath } from '../../protocol/problems.ts';
import { editDocument, valueAt } from '../apply/editManifest.ts';
import { positionOf } from '../manifest/positionOf.ts';
import { readManifest } from '../manifest/readManifest.ts';
import type { Candidate, LineEdit, Misfit } from './Misfit.ts';
import type { Reading, Trials } from './Reading.ts';
import { similarNames } from './similarNames.ts';

/** Changes of fields that end a misfit. Each is written by itself, so that new fields become indented blocks. */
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

const PARSES_PER_EDIT = 3;

const set = (path: FieldPath, value: unknown): FieldEdit => ({ op: 'set', path, value });
const remove = (path: FieldPath): FieldEdit => ({ op: 'remove', path });
const fieldOf = ({ message = '' }: Misfit): FieldPath => fieldPathSteps(message.split(': ')[0]!);
const portOf = (port: unknown) => (typeof port === 'number' ? { number: port } : { name: port });

/** Returns the paths of the items of a list. */
function itemsAt(object: unknown, path: FieldPath): readonly FieldPath[] {
  const list = valueAt(object, path);
  return Array.isArray(list) ? list.map((_, i) => [...path, i]) : [];
}

const ingressPaths = (ingress: unknown): readonly FieldPath[] =>
  itemsAt(ingress, ['spec', 'rules']).flatMap((rule) =>
    itemsAt(ingress, [...rule, 'http', 'paths']),
  );

const backends = (ingress: unknown): readonly FieldPath[] => [
  ['spec', 'defaultBackend'],
  ...ingressPaths(ingress).map((path) => [...path, 'backend']),
];

/** Returns the types that the paths of an Ingress lack. Only the controller knows what a pattern means. */
function pathTypes(ingress: unknown) {
  return ingressPaths(ingress)
    .filter((at) => isMap(valueAt(ingress, at)) && !valueAt(ingress, [...at, 'pathType']))
    .map((at) => {
      const isPlain = /^\/[\w./-]*$/.test(String(valueAt(ingress, [...at, 'path'])));
      return { path: [...at, 'pathType'], type: isPlain ? 'Prefix' : 'ImplementationSpecific' };
    });
}

const oldBackend: Rule = (ingress, { code, params: { typed = '' } }) => {
  if (code !== 'unknownField' || !/^service(?:Name|Port)$/.test(typed)) return undefined;
  const edits = backends(ingress).flatMap((at) => {
    const [name, port] = ['serviceName', 'servicePort'].map((key) =>
      valueAt(ingress, [...at, key]),
    );
    return [
      ...(name ? [set([...at, 'service', 'name'], name), remove([...at, 'serviceName'])] : []),
      ...(port
        ? [set([...at, 'service', 'port'], portOf(port)), remove([...at, 'servicePort'])]
        : []),
    ];
  });
  if (edits.length === 0) return undefined;
  const types = pathTypes(ingress).map(({ path, type }) => set(path, type));
  return { code: 'oldBackend', params: { typed }, edits: [...edits, ...types] };
};

const barePort: Rule = (ingress, { code, params }) => {
  if (code !== 'needsFields' || params['key'] !== 'port') return undefined;
  const ports = backends(ingress)
    .map((at) => [...at, 'service', 'port'])
    .filter((at) => ['number', 'string'].includes(typeof valueAt(ingress, at)));
  if (ports.length === 0) return undefined;
  const value = valueAt(ingress, ports[0]!);
  return {
    code: 'barePort',
    params: { value: String(value), other: Object.keys(portOf(value))[0]! },
    edits: ports.flatMap((at) => [set(at, {}), set(at, portOf(valueAt(ingress, at)))]),
  };
};

const noPathType: Rule = (ingress, misfit) => {
  const types = misfit.params['key'] === 'pathType' ? pathTypes(ingress) : [];
  if (types.length === 0) return undefined;
  const edits = types.map(({ path, type }) => set(path, type));
  return { code: 'noPathType', params: { meant: types[0]!.type }, edits };
};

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

/** A mount means the volume with a similar name, or else the only one that nothing mounts. */
const otherVolume: Rule = (object, misfit) => {
  if (!/volumeMounts\[\d+\]\.name: Not found/.test(misfit.message ?? '')) return undefined;
  const field = fieldOf(misfit);
  const spec = field.slice(0, -5);
  const namesAt = (path: FieldPath) =>
    itemsAt(object, path).map((at) => String(valueAt(object, [...at, 'name'])));
  const typed = String(valueAt(object, field));
  const volumes = namesAt([...spec, 'volumes']);
  const mounted = ['containers', 'initContainers']
    .flatMap((list) => itemsAt(object, [...spec, list]))
    .flatMap((container) => namesAt([...container, 'volumeMounts']));
  const similar = similarNames(typed, volumes);
  const [meant, other] =
    similar.length > 0 ? similar : volumes.filter((name) => !mounted.includes(name));
  if (meant === undefined || other !== undefined || volumes.includes(typed)) return undefined;
  return { code: 'noVolume', params: { typed, meant }, edits: [set(field, meant)] };
};

const RULES = [oldBackend, barePort, noPathType, noSelector, otherLabel, otherVolume];

/** Returns the one edit that turns some lines into others. It replaces at least one line. */
function editBetween(old: readonly string[], now: readonly string[]): LineEdit {
  const most = Math.min(old.length, now.length) - 1;
  let [at, kept] = [0, 0];
  while (at < most && old[at] === now[at]) at++;
  while (at + kept < most && old.at(-1 - kept) === now.at(-1 - kept)) kept++;
  return { at, count: old.length - at - kept, lines: now.slice(at, now.length - kept) };
}

/** Returns the edit of a document's fields that ends a misfit, and the index of the line to mark. */
export function fieldRepair(
  trials: Trials,
  { lines, documents: [doc] }: Reading,
  misfit: Misfit,
): { readonly edit: Candidate; readonly at: number } | undefined {
  const found = RULES.map((rule) => rule(doc?.value, misfit)).find(
    (one) => one?.renamed ?? one?.edits.length,
  );
  const whole = lines.join('\n');
  if (!found || !trials.affords(found.edits.length * PARSES_PER_EDIT * whole.length))
    return undefined;
  const { edits, field, renamed, ...sentence } = found;
  const place = field === undefined ? undefined : positionOf(doc!, field);
  const at = place ? place.line - 1 : misfit.at;
  if (place && renamed !== undefined) {
    const line =
      lines[at]!.slice(0, place.column - 1) + renamed + lines[at]!.slice(place.endColumn - 1);
    return { edit: { ...sentence, at, count: 1, lines: [line] }, at };
  }
  const edited = edits.reduce(
    (text, edit) => editDocument(text, readManifest(text)[0]!, [edit]),
    whole,
  );
  return { edit: { ...sentence, ...editBetween(lines, edited.split('\n')) }, at };
}
