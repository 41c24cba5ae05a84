import type { Kind } from '../api/Kind.ts';
import { matchKind, TYPES_OF_ALL } from '../api/kindNames.ts';
import { quoted, UnknownTypeError } from './errors.ts';

/** `pods`, `deployments.apps`. */
export function resourceName(k: Kind): string {
  return k.group === '' ? k.resource : `${k.resource}.${k.group}`;
}

/** Returns the kind that a user names, or throws kubectl's error. */
export function requireKind(kinds: readonly Kind[], name: string): Kind {
  const kind = matchKind(kinds, name);
  if (kind) return kind;
  const [resource = ''] = name.split('.');
  throw new UnknownTypeError(`the server doesn't have a resource type ${quoted(resource)}`);
}

/** Returns the kinds of a category such as `all`; none for another word. */
function kindsInCategory(kinds: readonly Kind[], category: string): readonly Kind[] {
  const first = category === 'all' ? TYPES_OF_ALL : [];
  const others = kinds.filter((k) => k.categories?.includes(category));
  const names = new Set([...first, ...others.map(resourceName)]);
  return [...names].flatMap((name) => matchKind(kinds, name) ?? []);
}

/** Resolves a type list such as `pods,svc` or `all`. */
export function kindsOf(kinds: readonly Kind[], types: string): readonly Kind[] {
  const found = types.split(',').flatMap((type) => {
    const category = kindsInCategory(kinds, type);
    return category.length > 0 ? category : requireKind(kinds, type);
  });
  return [...new Set(found)];
}
