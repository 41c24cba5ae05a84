import type { ObjectRow } from '../../../protocol/rows.ts';

/** Why no request can be compared: the Service has no address of its own, or no endpoints. */
export type Hindrance = 'headless' | 'externalName' | 'noEndpoints';

/** Returns why Services (`default/web`) cannot be shown in the lab; omits those that can. */
export function hindrances(all: readonly ObjectRow[]): ReadonlyMap<string, Hindrance> {
  const served = new Set<string>();
  for (const o of all) {
    if (o.kind !== 'EndpointSlice' || o.ready === 0) continue;
    served.add(o.owner);
    served.add(`${o.namespace}/${o.name}`);
  }
  const found = new Map<string, Hindrance>();
  for (const o of all) {
    if (o.kind !== 'Service') continue;
    const name = `${o.namespace}/${o.name}`;
    if (o.detail.startsWith('ExternalName')) found.set(name, 'externalName');
    else if (o.detail.endsWith(' None')) found.set(name, 'headless');
    else if (!served.has(o.uid) && !served.has(name)) found.set(name, 'noEndpoints');
  }
  return found;
}
