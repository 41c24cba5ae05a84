import type { Kind } from '../../engine/api/Kind.ts';
import { apiVersionOf, kind } from '../../engine/api/Kind.ts';
import { kindOfObject, KINDS } from '../../engine/api/kinds.ts';
import { kindStruct } from '../../engine/api/meta/ObjectMeta.ts';
import type { Client } from '../client/Client.ts';
import { listAt, textAt, textsAt } from '../print/read.ts';
import type { Json } from '../print/read.ts';

const EVERYTHING = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList';

/**
 * The last discovery result for resources that are not built in, mainly custom ones. Real kubectl
 * caches it on disk between commands.
 */
let learned: readonly Kind[] = [];

/** Empties that cache, so that a new cluster does not inherit the kinds of another. */
export function forgetKinds(): void {
  learned = [];
}

/** Returns a function that drops what is learned from now on, such as the kinds of a copy of the cluster. */
export function rememberKinds(): () => void {
  const known = learned;
  return () => void (learned = known);
}

/** Returns a function that later reads something with the kinds that are known now. */
export function presentKinds(): <Result>(read: () => Result) => Result {
  const known = learned;
  return (read) => {
    const restore = rememberKinds();
    learned = known;
    try {
      return read();
    } finally {
      restore();
    }
  };
}

/** The cache of the user's own cluster, while others borrow its place. */
let lent: { readonly kinds: readonly Kind[]; borrowers: number } | undefined;

/** Empties the cache for the commands to another cluster. The returned function restores it. */
export function borrowKinds(): () => void {
  const loan = (lent ??= { kinds: learned, borrowers: 0 });
  loan.borrowers++;
  forgetKinds();
  return () => {
    if (--loan.borrowers > 0) return;
    learned = loan.kinds;
    lent = undefined;
  };
}

/** Returns a function that runs work with a separate cache, which it keeps from call to call. */
export function ownKinds(): (work: () => Promise<void>) => Promise<void> {
  let own: readonly Kind[] = [];
  return (work) => {
    const restore = borrowKinds();
    learned = own;
    return work().finally(() => {
      own = learned;
      restore();
    });
  };
}

/** Returns all built-in and discovered kinds. */
export function everyKind(): readonly Kind[] {
  return [...KINDS, ...learned];
}

/** Returns the kind that an object names, custom ones included. */
export function knownKind(apiVersion: string, name: string): Kind | undefined {
  const own = kindOfObject(apiVersion, name);
  return own ?? learned.find((k) => k.kind === name && apiVersionOf(k) === apiVersion);
}

function kindFrom(r: Json, group: string, version: string): Kind {
  const resource = textAt(r, 'resource');
  const name = textAt(r, 'responseKind.kind');
  return kind({
    group,
    version,
    kind: name,
    resource,
    singular: textAt(r, 'singularResource'),
    shortNames: textsAt(r, 'shortNames'),
    categories: textsAt(r, 'categories'),
    namespaced: textAt(r, 'scope') === 'Namespaced',
    fields: kindStruct(name, {}),
    validateName: () => [],
    custom: {
      place: `${group}/${resource}`,
      listKind: `${name}List`,
      read: (stored) => stored,
      decode: (value) => ({ value, unknown: [], error: undefined }),
    },
  });
}

/** Refreshes discovery from the API server. Models: client-go RESTMapper Reset */
export async function learnKinds(client: Client): Promise<void> {
  const found: Kind[] = [];
  for (const path of ['/api', '/apis'] as const) {
    const discovered = await client.ask({ method: 'GET', path, headers: { accept: EVERYTHING } });
    for (const group of listAt(discovered, 'items')) {
      for (const version of listAt(group, 'versions')) {
        const [name, v] = [textAt(group, 'metadata.name'), textAt(version, 'version')];
        found.push(...listAt(version, 'resources').map((r) => kindFrom(r, name, v)));
      }
    }
  }
  learned = found.filter((k) => !kindOfObject(apiVersionOf(k), k.kind));
}
