import { hasLabels } from '../../engine/api/helpers/labelSelector.ts';
import { KINDS } from '../../engine/api/kinds.ts';
import type { KubeObject } from '../../engine/api/meta/ObjectMeta.ts';
import { prefixEnd, prefixOf } from '../../engine/apiserver/storage.ts';
import type { Etcd } from '../../engine/etcd/Etcd.ts';
import type { KeyValue } from '../../engine/etcd/EtcdApi.ts';

/** An object of any kind, with the fields that relate it to others. */
export type Stored = KubeObject & {
  readonly kind?: string;
  readonly spec?: { readonly selector?: unknown; readonly nodeName?: string };
};

/** Reads objects by the page's keys. */
export type ObjectReader = Pick<StoredObjects, 'get'>;

interface Definition {
  readonly spec: {
    readonly group: string;
    readonly names: { readonly kind: string; readonly plural: string };
  };
}

/** Returns the page's key of an object: `Pod/default/web`, `Node/worker-1`. */
export function objectKey(o: KubeObject): string {
  const { namespace, name } = o.metadata ?? {};
  return namespace ? `${o.kind}/${namespace}/${name}` : `${o.kind}/${name}`;
}

/** Matches simple selectors (Service) and `matchLabels`; ignores expressions. */
export function selects(o: Stored, pod: Stored): boolean {
  const selector = o.spec?.selector as Record<string, unknown> | undefined;
  if (!selector) return false;
  const wanted = (selector['matchLabels'] ?? selector) as Record<string, string>;
  return Object.keys(wanted).length > 0 && hasLabels(wanted, pod.metadata?.labels);
}

/** Reads the objects in a member of etcd by kind and name, without a pass over the whole store. */
export class StoredObjects {
  readonly #kvs: Etcd['state']['kvs'];
  /** Every kind, including custom ones, with its segment in the keys of etcd. */
  readonly kinds: readonly { readonly kind: string; readonly resource: string }[];

  constructor(member: Etcd) {
    this.#kvs = member.state.kvs;
    const custom = this.below(prefixOf('customresourcedefinitions', '')).map((kv) => {
      const { group, names } = (kv.value as Definition).spec;
      return { kind: names.kind, resource: `${group}/${names.plural}` };
    });
    this.kinds = [...KINDS, ...custom];
  }

  /** Returns the object under a key of etcd. */
  at(path: string): Stored | undefined {
    return this.#kvs.get(path)?.value as Stored | undefined;
  }

  /** Returns the entry for a key of the page. */
  entry(key: string): KeyValue | undefined {
    for (const { kind, resource } of this.kinds) {
      if (!key.startsWith(`${kind}/`)) continue;
      const kv = this.#kvs.get(prefixOf(resource, '') + key.slice(kind.length + 1));
      if (kv) return kv;
    }
    return undefined;
  }

  /** Returns the object for a key of the page. */
  get(key: string): Stored | undefined {
    return this.entry(key)?.value as Stored | undefined;
  }

  /** Returns the first entries whose keys begin with a prefix. */
  below(prefix: string, limit = Infinity): readonly KeyValue[] {
    const found: KeyValue[] = [];
    this.#kvs.range(prefix, prefixEnd(prefix), (kv) => found.push(kv) < limit);
    return found;
  }

  /** Returns the number of keys with a prefix. */
  count(prefix: string): number {
    return this.#kvs.count(prefix, prefixEnd(prefix));
  }

  /** Returns the keys with a prefix that pass a test. It is fastest when the test reads only the key. */
  paths(prefix: string, test: (path: string, kv: KeyValue) => boolean): string[] {
    const found: string[] = [];
    this.#kvs.range(prefix, prefixEnd(prefix), (kv, path) => {
      if (test(path, kv)) found.push(path);
    });
    return found;
  }

  /** Returns the first objects of a resource in a namespace, or in all for ''. */
  list(resource: string, namespace = '', limit = Infinity): readonly Stored[] {
    return this.below(prefixOf(resource, namespace), limit).map((kv) => kv.value as Stored);
  }

  /** Returns the existing owners of an object. */
  ownersOf(o: Stored): readonly Stored[] {
    return (o.metadata?.ownerReferences ?? []).flatMap(({ kind, name, uid }) => {
      const owner =
        this.get(`${kind}/${o.metadata?.namespace}/${name}`) ?? this.get(`${kind}/${name}`);
      return owner && owner.metadata?.uid === uid ? [owner] : [];
    });
  }

  /** Returns the Pods that an object's selector matches. */
  selectedBy(o: Stored): readonly Stored[] {
    const namespace = o.metadata?.namespace;
    if (!namespace || !o.spec?.selector) return [];
    return this.list('pods', namespace).filter((pod) => selects(o, pod));
  }
}
