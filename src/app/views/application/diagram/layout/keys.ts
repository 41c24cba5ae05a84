import { parseKey } from '../../../../../protocol/keys.ts';

/** Returns the Namespace of an object's key. That of a Namespace is the Namespace itself. */
export function namespaceInKey(key: string): string {
  const { kind, namespace, name } = parseKey(key);
  return kind === 'Namespace' ? name : namespace;
}

/** Returns the name in a key; a text that is no key stays. */
export const nameInKey = (key: string): string => parseKey(key).name || key;

export const namespaceKey = (name: string): string => `Namespace/${name}`;

/** Returns the keys in the id of a thing, a wire or a sign. */
export const keysIn = (id: string): string[] => id.split(/[>#]/);
