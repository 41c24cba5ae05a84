/** Returns the parts of a key such as `Service/shop/api`. */
export function partsOf(key: string): { kind: string; namespace: string; name: string } {
  const [kind = '', namespace = '', name = ''] = key.split('/');
  return { kind, namespace, name };
}

export const nameInKey = (key: string): string => key.slice(key.lastIndexOf('/') + 1);

export const namespaceKey = (name: string): string => `Namespace/${name}`;
