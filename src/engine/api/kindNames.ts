import type { Kind } from './Kind.ts';

/**
 * Resolves names such as `pods`, `pod`, `po`, `Pod`, `deployments.apps`, `deployments.v1.apps`.
 * Models: apimachinery pkg/api/meta RESTMapper, client-go restmapper shortcut expansion
 */
export function matchKind(kinds: readonly Kind[], name: string): Kind | undefined {
  const [word, ...rest] = name.split('.');
  const group = rest.join('.');
  const matches = kinds.filter((k) => isNamed(k, word!) && inGroup(k, group, rest.length > 0));
  return matches.sort((a, b) => rank(a) - rank(b))[0];
}

function isNamed(k: Kind, word: string): boolean {
  const w = word.toLowerCase();
  return (
    k.resource === w || k.singular === w || k.kind.toLowerCase() === w || k.shortNames.includes(w)
  );
}

function inGroup(k: Kind, group: string, given: boolean): boolean {
  if (!given) return true;
  return group === `${k.version}.${k.group}` || (k.group !== '' && k.group.startsWith(group));
}

/** Core first, then the newest version. */
function rank(k: Kind): number {
  const version = Number(/\d+/.exec(k.version)![0]);
  return (k.group === '' ? 0 : 1_000) - version;
}

/** `pod`, `deployment.apps`. */
export function kindName(k: Kind): string {
  const kind = k.kind.toLowerCase();
  return k.group === '' ? kind : `${kind}.${k.group}`;
}
