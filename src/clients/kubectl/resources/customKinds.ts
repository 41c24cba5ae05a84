import { discover, discoveredKind, kindWith } from '../../../engine/kubectl/discovery.ts';
import type { Kind } from '../../../engine/api/Kind.ts';
import { KINDS } from '../../../engine/api/kinds.ts';
import type { Client } from '../client/Client.ts';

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

/** Returns the discovered kinds that are not built in. */
export function learnedKinds(): readonly Kind[] {
  return learned;
}

/** Returns the kind that an object names, custom ones included. */
export function knownKind(apiVersion: string, name: string): Kind | undefined {
  return kindWith(learned, apiVersion, name);
}

/** Refreshes discovery from the API server. Models: client-go RESTMapper Reset */
export async function learnKinds(client: Client): Promise<void> {
  learned = (await client.perform(discover(['/api', '/apis']))).map(discoveredKind);
}
