import type { Node, YAMLMap } from 'yaml';
import { isMap, isNode, parseAllDocuments, visit } from 'yaml';
import { STAND_IN_ANNOTATION, standInKey } from '../../../../engine/api/core/pod/standIn.ts';

/** Returns the Pod or Pod template around an offset, and the annotation's key for its container. */
function podAt(text: string, at: number): { pod: YAMLMap; key: string } | undefined {
  const contains = ({ range }: Pick<Node, 'range'>): boolean => range![0] <= at && at < range![2];
  const document = parseAllDocuments(text).find(contains);
  if (!document || document.errors.length > 0) return undefined;
  const maps: YAMLMap[] = [];
  visit(document, { Map: (_, map) => (contains(map) ? void maps.unshift(map) : visit.SKIP) });
  const [container, spec, pod] = maps;
  const name = container?.get('name');
  if (typeof name !== 'string' || !pod || !spec?.has('containers')) return undefined;
  return { pod, key: standInKey(name) };
}

/** Sets a value below a map, and leaves all other text as it is. */
function setIn(text: string, map: YAMLMap, path: readonly string[], value: string): string {
  const [key = '', ...rest] = path;
  const child: unknown = map.get(key, true);
  if (isMap(child) && rest.length > 0) return setIn(text, child, rest, value);
  const json = rest.reduceRight((inner, k) => `{"${k}": ${inner}}`, JSON.stringify(value));
  if (isNode(child)) {
    const [from, to] = child.range!;
    const end = from + text.slice(from, to).trimEnd().length;
    return `${text.slice(0, from)}${text[from - 1] === ':' ? ' ' : ''}${json}${text.slice(end)}`;
  }
  const [start] = map.range!;
  if (map.flow) {
    const entry = `"${key}": ${json}${map.items.length > 0 ? ', ' : ''}`;
    return text.slice(0, start + 1) + entry + text.slice(start + 1);
  }
  const newLine = `\n${' '.repeat(start - text.lastIndexOf('\n', start) - 1)}`;
  const keys = path.map((k, depth) => `${'  '.repeat(depth)}${k}:`).join(newLine);
  return `${text.slice(0, start)}${keys} ${JSON.stringify(value)}${newLine}${text.slice(start)}`;
}

/** Returns the stand-in annotation for the container at an offset, or ''. */
export function readStandIn(text: string, at: number): string {
  const { pod, key } = podAt(text, at) ?? {};
  const values = [key, STAND_IN_ANNOTATION].map((k) => pod?.getIn(['metadata', 'annotations', k]));
  return values.find((value) => typeof value === 'string') ?? '';
}

/** Returns the manifest with that annotation set; undefined when there is no container. */
export function writeStandIn(text: string, at: number, value: string): string | undefined {
  const found = podAt(text, at);
  return found && setIn(text, found.pod, ['metadata', 'annotations', found.key], value);
}
