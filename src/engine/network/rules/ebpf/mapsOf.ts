import type { ProxiedPort } from '../model/ProxyTracker.ts';
import { frontendsOf } from './frontendsOf.ts';
import type { Frontend, ServiceMaps } from './ServiceMaps.ts';
import { backendKey, frontendKey } from './ServiceMaps.ts';

const NO_MAPS: ServiceMaps = { frontends: {}, backendIds: {}, lastBackendId: 0 };

/** A port that has not changed is the same object, and keeps its entries. */
const known = new WeakMap<ProxiedPort, readonly Frontend[]>();

/** Returns the maps for these Service ports. A backend keeps its ID for as long as a slot points to it. */
export function mapsOf(ports: readonly ProxiedPort[], before = NO_MAPS): ServiceMaps {
  const frontends: Record<string, Frontend> = {};
  const backendIds: Record<string, number> = {};
  let { lastBackendId } = before;
  for (const port of ports) {
    if (!known.has(port)) known.set(port, frontendsOf(port));
    for (const frontend of known.get(port)!) {
      frontends[frontendKey(frontend)] ??= frontend;
      for (const backend of frontend.backends) {
        const key = backendKey(backend, frontend.protocol);
        backendIds[key] ??= before.backendIds[key] ?? ++lastBackendId;
      }
    }
  }
  return { frontends, backendIds, lastBackendId };
}
