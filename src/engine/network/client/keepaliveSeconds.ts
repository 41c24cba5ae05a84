import type { TaskRequest } from './NetRequest.ts';

/** Go turns keepalives on for every connection that it dials or accepts. Models: go net/dial.go */
export const GO_KEEPALIVE_SECONDS = 15;

const CURL_SECONDS = 60;

/** Returns after how many idle seconds a client sends a TCP keepalive, if it does. */
export function keepaliveSeconds(r: TaskRequest): number | undefined {
  if ((r.kind !== 'http' && r.kind !== 'dial') || r.lacksKeepalive) return undefined;
  if (r.kind === 'dial') return GO_KEEPALIVE_SECONDS;
  return r.tool === 'curl' ? CURL_SECONDS : undefined;
}
