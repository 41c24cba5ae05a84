import type { ClusterConfig, MachineConfig } from '../api/ClusterConfig.ts';
import type { ClusterCommand } from '../api/ClusterCommand.ts';
import type { ConfigMap } from '../api/core/configmap/fields.ts';
import { MODE_TRAITS, PROXY_MODES } from '../api/ProxyMode.ts';
import type { ApiServerActor } from '../apiserver/ApiServerActor.ts';
import type { KubeProxyActor } from '../kubeproxy/KubeProxyActor.ts';
import { editProxyFile, IPVS_SCHEDULERS, NO_USERSPACE } from '../kubeproxy/ProxyFile.ts';
import { decodeProxyConfig } from '../kubeproxy/start/decodeProxyConfig.ts';

type Switch = Extract<ClusterCommand, { do: 'proxyMode' }>;

/** Switches kube-proxies at once. A switch of all of them is also written to their ConfigMap. */
export function switchProxyMode(
  proxies: readonly KubeProxyActor[],
  servers: readonly ApiServerActor[],
  c: Switch,
): void {
  const chosen = proxies.filter((p) => c.machine === undefined || p.machine === c.machine);
  for (const p of chosen) p.proxier.setMode(c.mode, c.scheduler);
  const text = c.machine === undefined ? writeConfigMap(servers, c) : undefined;
  if (text === undefined) return;
  const file = decodeProxyConfig(text);
  const scheduler = ('values' in file && file.values.get('ipvs.scheduler')) || '';
  for (const p of chosen) p.proxier.assumeFile({ mode: c.mode, scheduler });
}

/** Returns the new file; undefined without an API server or without the ConfigMap. */
function writeConfigMap(servers: readonly ApiServerActor[], c: Switch): string | undefined {
  // A server that is cut off has an older revision.
  const [server] = servers
    .filter((s) => s.apiServer.ready)
    .sort((a, b) => b.apiServer.cache.revision - a.apiServer.cache.revision);
  const map = server?.apiServer.cache.get('configmaps', 'kube-system', 'kube-proxy');
  const old = (map as ConfigMap | undefined)?.data?.['config.conf'];
  if (!server || old === undefined) return undefined;
  const text = editProxyFile(old, c.mode, c.scheduler);
  // The story of the switch is about the rules, so the write is background activity.
  server.sim.endCommand();
  server.loopback.ask({
    method: 'PATCH',
    path: '/api/v1/namespaces/kube-system/configmaps/kube-proxy',
    headers: { 'content-type': 'application/merge-patch+json' },
    body: { data: { 'config.conf': text } },
  });
  return text;
}

/** Returns why a `proxyMode` command is invalid, or undefined. */
export function proxyModeError(
  cluster: { readonly config: ClusterConfig; present(): readonly MachineConfig[] },
  { mode, scheduler, machine }: Extract<ClusterCommand, { do: 'proxyMode' }>,
): string | undefined {
  if (!PROXY_MODES.includes(mode)) return `not modelled: kube-proxy mode ${mode}`;
  if (MODE_TRAITS[mode].relays && cluster.config.preset) return NO_USERSPACE;
  if (scheduler !== undefined && !IPVS_SCHEDULERS.includes(scheduler))
    return `not modelled: ipvs scheduler ${scheduler}`;
  const exists = machine === undefined || cluster.present().some((m) => m.name === machine);
  return exists ? undefined : `no machine ${machine}`;
}
