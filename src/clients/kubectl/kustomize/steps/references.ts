import { quoted } from '../../../../engine/kubectl/errors.ts';
import { BuildError, inContext } from '../BuildError.ts';
import type { NameReference } from '../config/FieldTables.ts';
import type { Resource } from '../Resource.ts';
import type { Gvk } from '../ResourceId.ts';
import { CLUSTER, idText, isSelected } from '../ResourceId.ts';
import type { Tree } from '../tree/Tree.ts';
import { isNull, Mapping, nodeAt, Scalar, scalarAt } from '../tree/Tree.ts';
import { toJson } from '../tree/treeJson.ts';
import { visitFields } from './visitFields.ts';

/** A field of a resource that holds the name of another one. */
interface Reference {
  readonly from: Resource;
  /** The other namespaces that it may refer to. */
  readonly namespaces: readonly string[];
  /** The target must have had a kind that each of these selects. */
  readonly kinds: readonly Gvk[];
  readonly all: readonly Resource[];
  /** The resources by their earlier names. */
  readonly renamed: ReadonlyMap<string, ReadonlySet<Resource>>;
}

/** Returns the namespaces that a RoleBinding names for its ServiceAccounts. */
function subjectNamespaces({ id, tree }: Resource): string[] {
  const subjects = id.kind === 'RoleBinding' && tree.get('subjects');
  return (Array.isArray(subjects) ? subjects : []).flatMap((subject) => {
    const [kind, namespace] = [nodeAt(subject, 'kind'), nodeAt(subject, 'namespace')];
    if (namespace && kind && isNull(kind))
      throw new BuildError(`kustomize crashes at a subject without a kind in ${idText(id)}`);
    if (!namespace || scalarAt(kind) !== 'ServiceAccount') return [];
    if (namespace instanceof Scalar && typeof toJson(namespace) === 'string') return namespace.text;
    throw new BuildError(`Invalid Input: namespace is blank for resource ${quoted(idText(id))}\n`);
  });
}

/** Returns the resources in reach: in the same namespace, in none, or in that of a binding's subject. */
function inReach({ from, namespaces }: Reference, all: readonly Resource[]): Resource[] {
  const { scope } = from.id;
  return all.filter(
    ({ id }) =>
      [id.scope, CLUSTER].includes(scope) ||
      id.scope === CLUSTER ||
      namespaces.includes(id.namespace),
  );
}

/** Returns whether two resources got the same last prefixes and suffixes. */
function haveSameAffixes(a: Resource, b: Resource, noneMatches: boolean): boolean {
  return (['prefixes', 'suffixes'] as const).every((side) => {
    const [x, y] = [a.history[side], b.history[side]];
    const shared = Math.min(x.length, y.length);
    if (shared === 0) return noneMatches || x.length === y.length;
    return x.slice(-shared).join() === y.slice(-shared).join();
  });
}

/** Returns the resources that had a name, narrowed by their affixes when there are several. */
function candidates(reference: Reference, name: string, namespace?: string): Resource[] {
  const { from, kinds, all, renamed } = reference;
  const { scope } = from.id;
  let found = inReach(reference, [...(renamed.get(name) ?? [])]).filter(
    (r) =>
      kinds.every((kind) => r.earlierIds.some((id) => isSelected(id, kind))) &&
      ([r.id.scope, CLUSTER].includes(scope) ||
        r.id.scope === CLUSTER ||
        r.id.kind === 'ServiceAccount'),
  );
  if (namespace !== undefined && found.length > 0) {
    // A namespace means the one that resources were written with, if there are any such.
    const isOriginal = inReach(reference, all).some((r) => r.originalId.scope === namespace);
    found = found.filter((r) => (isOriginal ? r.originalId : r.id).scope === namespace);
  }
  for (const noneMatches of [true, false])
    if (found.length > 1) found = found.filter((r) => haveSameAffixes(r, from, noneMatches));
  return found;
}

function onlyTarget(
  found: readonly Resource[],
  key: (r: Resource) => string,
): Resource | undefined {
  if (new Set(found.map(key)).size < 2) return found[0];
  const ids = found.map((r) => idText(r.id)).join(', ');
  throw new BuildError(`found multiple possible referrals: ${ids}`);
}

function update(node: Tree, reference: Reference): void {
  if (isNull(node)) return;
  if (Array.isArray(node)) return node.forEach((item) => update(item, reference));
  if (!(node instanceof Mapping)) {
    const to = onlyTarget(candidates(reference, node.text), (r) => r.id.name)?.id;
    if (to && to.name !== node.text) node.assign(to.name);
    return;
  }
  if (!node.has('name')) throw new BuildError("path config error; no 'name' field in node");
  const namespace = node.has('namespace') ? scalarAt(node, 'namespace') : undefined;
  const found = candidates(reference, scalarAt(node, 'name'), namespace);
  const to = onlyTarget(found, ({ id }) => `${id.namespace}/${id.name}`)?.id;
  if (to) node.put('name', new Scalar(to.name));
  if (to?.namespace) node.put('namespace', new Scalar(to.namespace));
}

/** Returns the kind that a binding's `roleRef` names, if the path is its name. */
function roleKind(r: Resource, path: string): Gvk {
  const role = path.endsWith('roleRef/name') ? r.tree.get('roleRef') : undefined;
  if (!nodeAt(role, 'apiGroup') || !nodeAt(role, 'kind')) return {};
  return { group: scalarAt(role, 'apiGroup'), kind: scalarAt(role, 'kind') };
}

/** Changes references to the final names of their targets. Models: kustomize filters/nameref */
export function updateReferences(all: readonly Resource[], table: readonly NameReference[]): void {
  const renamed = new Map<string, Set<Resource>>();
  for (const r of all)
    for (const { name } of r.history.ids)
      renamed.set(name, (renamed.get(name) ?? new Set()).add(r));
  for (const from of all) {
    const [id, namespaces] = [from.originalId, subjectNamespaces(from)];
    for (const { fieldSpecs = [], ...kind } of table) {
      for (const { path = '' } of fieldSpecs.filter((spec) => isSelected(id, spec))) {
        const reference = { from, namespaces, kinds: [kind, roleKind(from, path)], all, renamed };
        inContext(
          () => `updating name reference in '${path}' field of '${idText(from.id)}'`,
          () => visitFields(from, [{ path }], { visit: (node) => update(node, reference) }),
        );
      }
    }
  }
}
