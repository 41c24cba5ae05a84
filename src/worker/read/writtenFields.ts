import type { Taint } from '../../engine/api/core/node/fields.ts';
import { isCondition, taintSpec } from '../../engine/api/helpers/taintSpec.ts';
import type { WrittenField } from '../../protocol/effects.ts';
import type { Stored } from './ObjectSource.ts';

type Branch = Readonly<Record<string, unknown>>;

const FIELDS_MAX = 20;
/** The most characters of a value. */
export const VALUE_MAX = 80;
/** Stands for a Secret's value. */
export const HIDDEN = '…';
/** Annotations that tools and controllers keep for themselves. */
const BOOKKEEPING =
  /^metadata\.annotations\.(?:kubectl\.kubernetes\.io|deployment\.kubernetes\.io|deprecated\.daemonset|(?:volume|pv)\.(?:beta\.)?kubernetes\.io|meta\.helm\.sh)/;
/** A field with such a name says little without its parent's. */
const VAGUE = /^(?:cpu|memory|storage|name|key|type|path|port|number)$/;

function isBranch(value: unknown): value is Branch {
  return typeof value === 'object' && value !== null;
}

/** Returns the user-writable fields of an object. A node's taints are formatted as text. */
function writable({ metadata, ...rest }: Stored): Branch {
  const { apiVersion: _, kind, status: __, ...fields } = rest as Branch;
  const { labels, annotations } = metadata ?? {};
  if (kind !== 'Node') return { ...fields, metadata: { labels, annotations } };
  const spec = (rest.spec ?? {}) as { readonly taints?: readonly Taint[] };
  const taints = spec.taints?.filter((taint) => !isCondition(taint)).map(taintSpec);
  return { spec: { ...spec, taints }, metadata: { labels, annotations } };
}

function textOf(value: unknown): string | undefined {
  const items = value === undefined || value === null ? [] : [value].flat().map(String);
  return items.length > 0 ? items.join(' ') : undefined;
}

/** Returns a list's items by name if all have a different one, or else by index. */
function itemsOf(list: unknown): Branch {
  const items = Array.isArray(list) ? (list as readonly Branch[]) : [];
  const names = new Set(items.map((item) => item?.['name']));
  if (names.size < items.length || names.has(undefined)) return Object.fromEntries(items.entries());
  return Object.fromEntries(items.map(({ name, ...item }) => [name, item]));
}

/** Returns the names in a list whose items have nothing else, such as `imagePullSecrets`. */
function bareNames(list: unknown = []): readonly unknown[] | undefined {
  const isBare = (item: unknown): item is Branch =>
    isBranch(item) && Object.keys(item).join() === 'name';
  return Array.isArray(list) && list.every(isBare) ? list.map(({ name }) => name) : undefined;
}

function nameOf([key = '', parent = '', list]: readonly string[]): string {
  if (list === 'env' && key === 'value') return parent;
  if (list === 'tolerations') return `${list}.${key}`;
  if (key.startsWith('kubectl.kubernetes.io/')) return key.split('/')[1]!;
  const isPlain = /^(?:\d+|spec|labels|annotations|data|)$/.test(parent) || list === 'ports';
  return VAGUE.test(key) && !isPlain ? `${parent}.${key}` : key;
}

/** Returns the fields in which two versions of an object differ, without status and bookkeeping. */
export function writtenFields(
  old: Stored,
  object: Stored,
  most = FIELDS_MAX,
): readonly WrittenField[] {
  const fields: WrittenField[] = [];
  const show = (text: string | undefined, path: string): string | undefined =>
    text !== undefined &&
    object.kind === 'Secret' &&
    !/^(?:metadata\.labels|type|immutable)/.test(path)
      ? HIDDEN
      : text?.slice(0, VALUE_MAX);
  /** `keys` leads from the field up to the object. */
  const visit = (a: unknown, b: unknown, path: string, keys: readonly string[]): void => {
    if (a === b || fields.length >= most || BOOKKEEPING.test(path)) return;
    // The fields of a removed affinity, such as a label's key, would read as changes of their own.
    if (keys[1] === 'affinity' && !Array.isArray(a) && isBranch(a) && !isBranch(b))
      return visit(
        Object.keys(a).map((rule) => rule.replace(/During.*/, '')),
        b,
        path,
        keys,
      );
    const isList = Array.isArray(a) || Array.isArray(b);
    if ([a, b].flat().some(isBranch)) {
      const [had, has] = [bareNames(a), bareNames(b)];
      if (had && has) return visit(had, has, path, keys);
      const [was = {}, is = {}] = [a, b].map((v) => (isList ? itemsOf(v) : isBranch(v) ? v : {}));
      for (const key of new Set([...Object.keys(is), ...Object.keys(was)])) {
        const inner = isList ? `${path}[${key}]` : path ? `${path}.${key}` : key;
        visit(was[key], is[key], inner, [key, ...keys]);
      }
    } else if (textOf(a) !== textOf(b)) {
      const [before, after] = [show(textOf(a), path), show(textOf(b), path)];
      fields.push({ path, name: nameOf(keys), before, after });
    }
  };
  visit(writable(old), writable(object), '', []);
  return fields;
}
