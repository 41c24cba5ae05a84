import { BuildError } from './BuildError.ts';
import type { ResourceId } from './ResourceId.ts';
import { CLUSTER, groupVersion, idKey, idText } from './ResourceId.ts';
import { isClusterScoped } from './tree/mergeSchema.ts';
import type { Mapping } from './tree/Tree.ts';
import { nodeAt, Scalar, scalarAt, writtenFields } from './tree/Tree.ts';

/** What a build has done to a resource. The real kustomize keeps this in annotations. */
interface History {
  /** Its ids before steps that can rename it, oldest first. */
  readonly ids: ResourceId[];
  readonly prefixes: string[];
  readonly suffixes: string[];
  /** Gets the hash of its content as a suffix at the end. */
  isHashed: boolean;
}

const noHistory = (): History => ({ ids: [], prefixes: [], suffixes: [], isHashed: false });

/** An object on its way through kustomizations. A deleted one has an empty tree. */
export class Resource {
  tree: Mapping;
  history = noHistory();
  /** The names of the vars that read from it. */
  readonly vars: string[] = [];

  constructor(tree: Mapping) {
    this.tree = tree;
  }

  get id(): ResourceId {
    const { tree } = this;
    const [apiVersion, kind] = [scalarAt(tree, 'apiVersion'), scalarAt(tree, 'kind')];
    const { group, version } = groupVersion(apiVersion);
    const namespace = scalarAt(tree, 'metadata', 'namespace');
    const scope = isClusterScoped(apiVersion, kind) ? CLUSTER : namespace || 'default';
    return { group, version, kind, name: scalarAt(tree, 'metadata', 'name'), namespace, scope };
  }

  /** Its earlier ids, each with the current group and version. */
  get earlierIds(): ResourceId[] {
    const current = groupVersion(scalarAt(this.tree, 'apiVersion'));
    return this.history.ids.map((id) => ({ ...id, ...current }));
  }

  /** Its earlier ids and the current one. Patches and references may use any of them. */
  get ids(): ResourceId[] {
    return [...this.earlierIds, this.id];
  }

  get originalId(): ResourceId {
    return this.earlierIds[0] ?? this.id;
  }

  get metadata(): Mapping {
    return this.tree.child('metadata');
  }

  /** Returns its labels or annotations. */
  strings(field: 'labels' | 'annotations'): Record<string, string> {
    return writtenFields(nodeAt(this.tree, 'metadata', field));
  }

  /** Records the current id. From then on `metadata.annotations` exists for JSON patches. */
  rememberId(): void {
    const { id } = this;
    this.history.ids.push({ ...id, namespace: id.scope });
    this.metadata.child('annotations');
  }

  /** Runs a change. One that replaces all annotations erases the history, as in the real kustomize. */
  change(step: () => void): void {
    const annotations = nodeAt(this.tree, 'metadata', 'annotations');
    step();
    if (nodeAt(this.tree, 'metadata', 'annotations') !== annotations) this.history = noHistory();
  }

  /** Sets name and namespace; an empty namespace is removed. */
  setName(name: string, namespace: string): void {
    this.metadata.put('name', new Scalar(name));
    if (namespace === '') this.metadata.delete('namespace');
    else this.metadata.put('namespace', new Scalar(namespace));
  }
}

/** Returns the first id that two of the resources have. */
export function repeatedId(all: readonly Resource[]): ResourceId | undefined {
  const seen = new Set<string>();
  const ids = all.filter((r) => r.tree.size > 0).map((r) => r.id);
  return ids.find((id) => seen.size === seen.add(idKey(id)).size);
}

/** Returns the resources, and refuses them if two have the same id. */
export function distinct(all: Resource[]): Resource[] {
  const id = repeatedId(all);
  if (!id) return all;
  throw new BuildError(`may not add resource with an already registered id: ${idText(id)}`);
}

/** Returns the resources that have an id or had it earlier. */
export function withId(all: readonly Resource[], id: ResourceId): Resource[] {
  const key = idKey(id);
  return all.filter((r) => r.ids.some((own) => own.name === id.name && idKey(own) === key));
}
