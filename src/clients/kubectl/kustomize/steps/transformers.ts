import { quoted } from '../../../../engine/kubectl/errors.ts';
import { BuildError, inContext } from '../BuildError.ts';
import type { FieldSpec, Replica, Strings } from '../config/Kustomization.ts';
import type { Resource } from '../Resource.ts';
import { repeatedId } from '../Resource.ts';
import { CLUSTER, gvkText, idText, isSelected } from '../ResourceId.ts';
import type { Tree } from '../tree/Tree.ts';
import {
  asScalar,
  fieldOf,
  isNull,
  treeItems,
  Mapping,
  Scalar,
  scalarAt,
  wrongKind,
} from '../tree/Tree.ts';
import type { Step } from './Step.ts';
import { visitFields } from './visitFields.ts';

const emptyScalar = (): Scalar => new Scalar('');

/** Adds labels or annotations. */
export function addStrings(pairs: Strings = {}, specs: readonly FieldSpec[] = []): Step {
  return (all) => {
    for (const r of all) {
      for (const key of Object.keys(pairs).sort()) {
        // The new fields of a resource share one node, so a later change of one changes them all.
        const value = new Scalar(pairs[key]!, 'str');
        const visit = (node: Tree): void => {
          if (node instanceof Mapping) node.put(key, value);
          else if (!isNull(node)) throw wrongKind('MappingNode', node);
        };
        visitFields(r, specs, { visit, empty: () => new Mapping() });
      }
    }
  };
}

const NEVER_RENAMED = [
  { kind: 'CustomResourceDefinition' },
  { kind: 'APIService', group: 'apiregistration.k8s.io' },
  { kind: 'Namespace' },
];

/** Adds a prefix or suffix to names. */
export function addAffix(
  side: 'prefixes' | 'suffixes',
  affix: string,
  specs: readonly FieldSpec[] = [],
): Step {
  const visit = (node: Tree): void => {
    const name = asScalar(node);
    name.assign(side === 'prefixes' ? affix + name.text : name.text + affix);
  };
  return (all) => {
    for (const r of all) {
      const id = r.originalId;
      if (NEVER_RENAMED.some((gvk) => isSelected(id, gvk))) continue;
      for (const spec of specs.filter((s) => isSelected(id, s))) {
        if (spec.path === 'metadata/name' && affix !== '') {
          r.history[side].push(affix);
          r.rememberId();
        }
        visitFields(r, [spec], { visit, empty: emptyScalar });
      }
    }
  };
}

/** The options of a `NamespaceTransformer`. */
export interface NamespaceOptions {
  readonly fieldSpecs?: readonly FieldSpec[] | undefined;
  readonly unsetOnly?: boolean;
  readonly setRoleBindingSubjects?: string;
}

/** For each value of `setRoleBindingSubjects`, whether a subject gets the namespace. */
const SUBJECT_MODES = new Map<string, (subject: Tree) => boolean>([
  ['defaultOnly', (subject) => scalarAt(fieldOf(subject, 'name')) === 'default'],
  ['none', () => false],
  ['allServiceAccounts', (subject) => scalarAt(fieldOf(subject, 'kind')) === 'ServiceAccount'],
]);

const isBinding = (kind = ''): boolean => /^(?:Cluster)?RoleBinding$/.test(kind);

/** Sets the namespace of resources, and of the subjects of bindings. */
export function setNamespace(namespace: string, options: NamespaceOptions): Step {
  const mode = options.setRoleBindingSubjects || 'defaultOnly';
  const isMoved = SUBJECT_MODES.get(mode);
  if (!isMoved) {
    throw new BuildError(
      `invalid value ${quoted(mode)} for setRoleBindingSubjects: must be one of "defaultOnly", "none" or "allServiceAccounts"`,
    );
  }
  const visit = (node: Tree): void => {
    if (!options.unsetOnly || scalarAt(node) === '') asScalar(node).assign(namespace, 'str');
  };
  const visitor = { visit, empty: emptyScalar };
  const move = (r: Resource): void => {
    const { group, version, kind, scope } = r.id;
    r.rememberId();
    if (scope !== CLUSTER) visitFields(r, [{ path: 'metadata/namespace', create: true }], visitor);
    const subjects = isBinding(kind) ? treeItems(r.tree.get('subjects')) : [];
    for (const subject of subjects.filter(isMoved) as Mapping[]) {
      if (!subject.has('namespace')) subject.set('namespace', emptyScalar());
      visit(subject.get('namespace')!);
    }
    const others = (options.fieldSpecs ?? []).filter(({ path, kind: selected }) => {
      if (path === 'metadata/name') return group === '' && version === 'v1';
      return (
        path !== 'metadata/namespace' && !(path === 'subjects/namespace' && isBinding(selected))
      );
    });
    inContext('namespace transformation failed', () => visitFields(r, others, visitor));
  };
  return (all) => {
    if (namespace === '') return;
    for (const r of all) move(r);
    const id = repeatedId(all);
    if (id) throw new BuildError(`namespace transformation produces ID conflict: ${idText(id)}`);
  };
}

/** Sets the count of replicas in the workloads that have a name, or had it earlier. */
export function setReplicas(
  { name = '', count = 0 }: Replica = {},
  specs: readonly FieldSpec[] = [],
): Step {
  const visit = (node: Tree): void => asScalar(node).assign(String(count), 'int');
  return (all) => {
    const found = all.flatMap((r) => {
      const ids = r.ids.filter((id) => id.name === name);
      const own = specs.filter((spec) => ids.some((id) => isSelected(id, spec)));
      return own.length > 0 ? [{ r, own }] : [];
    });
    for (const { r, own } of found) visitFields(r, own, { visit, empty: emptyScalar });
    if (found.length > 0) return;
    throw new BuildError(
      `resource with name ${name} does not match a config with the following GVK [${specs.map(gvkText).join(' ')}]`,
    );
  };
}
