import { GO_KEEPALIVE_SECONDS } from '../../network/client/keepaliveSeconds.ts';

/** PostgreSQL and MySQL leave the time to Linux's `tcp_keepalive_time`. */
const OWN_SECONDS = new Map([
  ['redis-server', 300],
  ['postgres', 7200],
  ['mysqld', 7200],
]);

const GO_MODELS = new Set(
  `coredns defaultbackend echo-basic echo-server fortio hello-app hello-go http-echo httpenv liveness
  metrics-server podinfo registry serve-hostname whoami`.split(/\s+/),
);

/** Returns after how many idle seconds a server sends a TCP keepalive by default, if it does. */
export function serverKeepaliveSeconds(model: string): number | undefined {
  const isGo = GO_MODELS.has(model) || model.startsWith('agnhost');
  return isGo ? GO_KEEPALIVE_SECONDS : OWN_SECONDS.get(model);
}
