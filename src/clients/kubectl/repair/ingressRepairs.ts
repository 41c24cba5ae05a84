import type { Node, YAMLMap } from 'yaml';
import { isAlias, isMap, isScalar, isSeq } from 'yaml';
import type { TextError } from '../../../help/errors/manifestAdvice.ts';
import type { Entry } from '../apply/fieldPlace.ts';
import { entryEnd, entryOf } from '../apply/fieldPlace.ts';
import type { Splice } from '../apply/rewriteDocument.ts';
import type { ManifestDocument } from '../../../engine/kubectl/manifest/readManifest.ts';
import type { Misfit } from './Misfit.ts';

/** The fields are rewritten where they stand, so that comments and anchors stay and one pass is enough. */
interface Rewriting extends TextError {
  readonly splices: readonly Splice[];
}

type Rule = (doc: ManifestDocument, misfit: Misfit) => Rewriting | undefined;

const STEP = 2;

/** Returns the maps under a key of some maps, by themselves or in a list. An alias changes with its anchor. */
function mapsUnder(maps: readonly unknown[], ...keys: readonly string[]): readonly YAMLMap[] {
  return keys.reduce(
    (outer, key) =>
      outer
        .map((map) => map.get(key, true) as unknown)
        .flatMap((node) => (isSeq(node) ? node.items : [node]))
        .filter(isMap),
    maps.filter(isMap),
  );
}

const paths = ({ tree }: ManifestDocument) =>
  mapsUnder([tree!.contents], 'spec', 'rules', 'http', 'paths');

const backends = (doc: ManifestDocument): readonly YAMLMap[] => [
  ...mapsUnder([doc.tree!.contents], 'spec', 'defaultBackend'),
  ...mapsUnder(paths(doc), 'backend'),
];

/** Returns the value of an entry, if it is a scalar. */
function valueOf(doc: ManifestDocument, entry: Entry | undefined): unknown {
  const node = isAlias(entry?.value) ? entry.value.resolve(doc.tree!) : entry?.value;
  return isScalar(node) ? node.value : undefined;
}

const isWord = (value: unknown): boolean => typeof value === 'number' || typeof value === 'string';

/** The name of a port has a letter, so digits in quotes are a number too. */
const portField = (port: unknown): string => (/^\d+$/.test(String(port)) ? 'number' : 'name');

const columnOf = ({ text }: ManifestDocument, { range }: Node): number =>
  range![0] - text.lastIndexOf('\n', range![0]) - 1;

/** Puts a word in quotes if the document is JSON. */
const written = ({ text }: ManifestDocument, word: string): string =>
  /^\s*\{\s*"/.test(text) ? `"${word}"` : word;

/** Replaces the key of an entry by several, each inside of the one before. In a block, the line moves `by` some columns. */
function nested(
  doc: ManifestDocument,
  map: YAMLMap,
  entry: Entry,
  { keys, by = 0 }: { readonly keys: readonly string[]; readonly by?: number },
): readonly Splice[] {
  const [key, value] = [entry.key!.range!, entry.value!.range!];
  const column = columnOf(doc, entry.key!) + by;
  const lead = (depth: number): string => {
    if (map.flow) return depth === 0 ? '' : ' { ';
    return depth === 0 ? ' '.repeat(by) : `\n${' '.repeat(column + depth * STEP)}`;
  };
  const port = valueOf(doc, entry);
  const isQuotedNumber = keys.at(-1) === 'number' && typeof port === 'string';
  const word = isQuotedNumber ? String(Number(port)) : doc.text.slice(value[0], value[1]);
  return [
    [key[0], key[1], keys.map((name, depth) => lead(depth) + written(doc, name)).join(':')],
    [value[0], value[1], word + (map.flow ? ' }'.repeat(keys.length - 1) : '')],
  ];
}

/** Moves `serviceName` and `servicePort` into `service`, which may have been begun above them. */
function serviceSplices(doc: ManifestDocument, backend: YAMLMap): readonly Splice[] {
  const [service, name, port] = ['service', 'serviceName', 'servicePort'].map((key) =>
    entryOf(backend, key),
  );
  const old = [name, port]
    .flatMap((entry) => (entry && isWord(valueOf(doc, entry)) ? entry : []))
    .sort((a, b) => a.key!.range![0] - b.key!.range![0]);
  if (old.length === 0) return [];
  const begun = service?.value;
  const isAbove = isMap(begun) && !begun.flow && begun.range![0] < old[0]!.key!.range![0];
  if (service && !isAbove) return [];
  const step = begun ? columnOf(doc, begun) - columnOf(doc, service.key!) : STEP;
  const splices = old.flatMap((entry, i) => {
    const keys = entry === name ? ['name'] : ['port', portField(valueOf(doc, entry))];
    if (service || i > 0) return nested(doc, backend, entry, { keys, by: step });
    return nested(doc, backend, entry, { keys: ['service', ...keys] });
  });
  if (!backend.flow || old.length === 1) return splices;
  // The braces of `service` close after the second field.
  return splices.map(([start, end, text], i) => [
    start,
    end,
    i === 1 ? text.slice(0, -2) : i === 3 ? `${text} }` : text,
  ]);
}

/** Returns the types that the paths of an Ingress lack. Only the controller knows what a pattern means. */
function pathTypes(doc: ManifestDocument) {
  // A merge key may bring the type along.
  const lacksType = (map: YAMLMap): boolean =>
    map.items.length > 0 && !entryOf(map, '<<') && !valueOf(doc, entryOf(map, 'pathType'));
  return paths(doc)
    .filter(lacksType)
    .map((map) => {
      const isPlain = /^\/[\w./-]*$/.test(String(valueOf(doc, entryOf(map, 'path'))));
      const type = isPlain ? 'Prefix' : 'ImplementationSpecific';
      return { type, splice: typeSplice(doc, map, written(doc, type)) };
    });
}

function typeSplice(doc: ManifestDocument, map: YAMLMap, type: string): Splice {
  const empty = entryOf(map, 'pathType');
  if (empty) return [empty.key!.range![1], entryEnd(doc.text, empty), `: ${type}`];
  const last = map.items.at(-1) as Entry;
  const end = entryEnd(doc.text, last);
  const field = `${written(doc, 'pathType')}: ${type}`;
  if (map.flow) return [end, end, `, ${field}`];
  const lineEnd = end + doc.text.slice(end).search(/\n|$/);
  return [lineEnd, lineEnd, `\n${' '.repeat(columnOf(doc, last.key!))}${field}`];
}

const oldBackend: Rule = (doc, { code, params: { typed = '' } }) => {
  if (code !== 'unknownField' || !/^service(?:Name|Port)$/.test(typed)) return undefined;
  const splices = backends(doc).flatMap((backend) => serviceSplices(doc, backend));
  if (splices.length === 0) return undefined;
  const types = pathTypes(doc).map(({ splice }) => splice);
  return { code: 'oldBackend', params: { typed }, splices: [...splices, ...types] };
};

const barePort: Rule = (doc, { code, params }) => {
  if (code !== 'needsFields' || params['key'] !== 'port') return undefined;
  const ports = mapsUnder(backends(doc), 'service').flatMap((service) => {
    const entry = entryOf(service, 'port');
    const value = valueOf(doc, entry);
    if (!entry || !isWord(value)) return [];
    return { value, splices: nested(doc, service, entry, { keys: ['port', portField(value)] }) };
  });
  if (ports.length === 0) return undefined;
  const { value } = ports[0]!;
  return {
    code: 'barePort',
    params: { value: String(value), other: portField(value) },
    splices: ports.flatMap(({ splices }) => splices),
  };
};

const noPathType: Rule = (doc, { params }) => {
  const types = params['key'] === 'pathType' ? pathTypes(doc) : [];
  if (types.length === 0) return undefined;
  const splices = types.map(({ splice }) => splice);
  return { code: 'noPathType', params: { meant: types[0]!.type }, splices };
};

/** Explains a misfit that comes from the Ingress of v1beta1, and returns the document with the fields of v1. */
export function ingressRepair(
  doc: ManifestDocument,
  misfit: Misfit,
): { readonly sentence: TextError; readonly text: string } | undefined {
  const found = oldBackend(doc, misfit) ?? barePort(doc, misfit) ?? noPathType(doc, misfit);
  if (!found) return undefined;
  const { splices, ...sentence } = found;
  const sorted = splices.toSorted(([a], [b]) => a - b);
  const parts = sorted.map(
    ([start, , text], i) => doc.text.slice(sorted[i - 1]?.[1], start) + text,
  );
  return { sentence, text: parts.join('') + doc.text.slice(sorted.at(-1)![1]) };
}
