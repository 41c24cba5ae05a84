/** An address that a client outside of the cluster can open. */
export interface Visitable {
  readonly url: string;
  /** `Service default/web`, `Ingress default/site` */
  readonly by: string;
  /** The host name's resolution: `site.example:80:203.0.113.10` for curl; '' for an IP. */
  readonly resolve: string;
}

/** What is read of a Service or an Ingress; all of it may be absent. */
export interface Exposed {
  readonly kind?: string;
  readonly metadata?: { readonly namespace?: string; readonly name?: string };
  readonly spec?: {
    readonly ports?: readonly {
      readonly port?: number;
      readonly nodePort?: number;
      readonly protocol?: string;
    }[];
    readonly rules?: readonly {
      readonly host?: string;
      readonly http?: { readonly paths?: readonly { readonly path?: string }[] };
    }[];
  };
  readonly status?: {
    readonly loadBalancer?: { readonly ingress?: readonly { readonly ip?: string }[] };
  };
}

function http(host: string, port: number, path = '/'): string {
  return `http://${host}${port === 80 ? '' : `:${port}`}${path}`;
}

/**
 * Returns the addresses by which an object is open to the outside; `nodeIP` is that of any node.
 */
export function visitable(o: Exposed, nodeIP: string): readonly Visitable[] {
  const by = `${o.kind} ${o.metadata?.namespace}/${o.metadata?.name}`;
  const ip = o.status?.loadBalancer?.ingress?.[0]?.ip;
  if (o.kind === 'Ingress') {
    if (ip === undefined) return [];
    return (o.spec?.rules ?? []).flatMap(({ host = '', http: rule }) =>
      (rule?.paths ?? []).map(({ path }) => ({
        url: http(host.replace('*', 'any') || ip, 80, path),
        by,
        resolve: host === '' ? '' : `${host.replace('*', 'any')}:80:${ip}`,
      })),
    );
  }
  return (o.spec?.ports ?? [])
    .filter((p) => (p.protocol ?? 'TCP') === 'TCP')
    .flatMap(({ port = 0, nodePort = 0 }) => [
      ...(ip === undefined ? [] : [{ url: http(ip, port), by, resolve: '' }]),
      ...(nodePort === 0 ? [] : [{ url: http(nodeIP, nodePort), by, resolve: '' }]),
    ]);
}
