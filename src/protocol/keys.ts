/** The parts of the key by which page and worker name an object. */
export interface KeyParts {
  readonly kind: string;
  /** '' for an object outside of Namespaces, also for a Namespace itself. */
  readonly namespace: string;
  readonly name: string;
  /** The key without its kind: `default/web`, `worker-1`. */
  readonly fullName: string;
}

/** Splits a key such as `Pod/default/web` or `Node/worker-1`. Missing parts are ''. */
export function parseKey(key: string): KeyParts {
  const [kind = '', ...rest] = key.split('/');
  const namespace = rest.length > 1 ? rest[0]! : '';
  return { kind, namespace, name: rest.at(-1) ?? '', fullName: rest.join('/') };
}

/** Returns `Service api` for the key `Service/shop/api`. */
export function kindAndName(key: string): string {
  const { kind, name } = parseKey(key);
  return `${kind} ${name}`;
}
