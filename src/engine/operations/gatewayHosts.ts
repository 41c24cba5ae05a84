import { covers } from '../addons/gateway/rules/hostnames.ts';
import { targetKey } from '../addons/gateway/rules/references.ts';
import type { Gateway, HTTPRoute } from '../api/gateway/fields.ts';
import { GATEWAY_GROUP } from '../api/gateway/fields.ts';
import { prefixEnd, prefixOf } from '../apiserver/storage.ts';
import { keyOfObject } from '../client/Informer.ts';

interface Store {
  stored(from: string, to: string): readonly unknown[];
}

const GATEWAYS = prefixOf(`${GATEWAY_GROUP}/gateways`, '');
const ROUTES = prefixOf(`${GATEWAY_GROUP}/httproutes`, '');

/**
 * Returns the Gateway with an address that a host name leads to: by a route or a listener with that
 * name, else by one with a wildcard.
 */
export function gatewayFor(cluster: Store, host: string): Gateway | undefined {
  const all = cluster.stored(GATEWAYS, prefixEnd(GATEWAYS)) as readonly Gateway[];
  const gateways = all.filter((g) => g.status?.addresses?.length);
  if (gateways.length === 0) return undefined;
  const routes = cluster.stored(ROUTES, prefixEnd(ROUTES)) as readonly HTTPRoute[];
  const find = (names: (name?: string) => boolean): Gateway | undefined => {
    const parents = routes
      .filter((r) => r.spec.hostnames?.some(names))
      .flatMap((r) => (r.spec.parentRefs ?? []).map((ref) => targetKey(r, ref)));
    return (
      gateways.find((g) => parents.includes(keyOfObject(g))) ??
      gateways.find((g) => g.spec.listeners.some((l) => names(l.hostname)))
    );
  };
  return find((name) => name === host) ?? find((name) => name !== undefined && covers(name, host));
}
