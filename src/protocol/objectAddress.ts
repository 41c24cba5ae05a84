/** A port of an object, which a port-forward reaches. */
export interface ObjectAddress {
  /** `deployment/web` */
  readonly host: string;
  readonly port: number;
  /** With the query. */
  readonly path: string;
}

/** Parses `deployment/web:9898/cart`, or the same for a Pod or a Service. */
export function objectAddress(text: string): ObjectAddress | undefined {
  const [, host, port, path = '/'] =
    /^((?:deployment|pod|service)\/[a-z\d.-]+):(\d+)(\/\S*)?$/.exec(text) ?? [];
  return host ? { host, port: Number(port), path } : undefined;
}
