import type { Container, Probe } from '../api/core/pod/containerFields.ts';

/**
 * Returns the number of a port that may be named.
 * Models: pkg/probe/util.go ResolveContainerPort
 */
export function portOf(
  c: Container | undefined,
  port: number | string | undefined,
): number | undefined {
  if (typeof port === 'number') return port;
  const named = c?.ports?.find((p) => p.name === port);
  if (named) return named.containerPort;
  return /^\d+$/.test(port ?? '') ? Number(port) : undefined;
}

/** Returns the host, path and headers of a probe's or hook's request. */
export function httpGetRequest({
  host,
  path = '/',
  httpHeaders = [],
}: NonNullable<Probe['httpGet']>) {
  return {
    ...(host && { host }),
    path: path.startsWith('/') ? path : `/${path}`,
    headers: Object.fromEntries(httpHeaders.map((h) => [h.name ?? '', h.value ?? ''])),
  };
}
