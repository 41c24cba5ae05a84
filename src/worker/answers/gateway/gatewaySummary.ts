import type { Gateway, HTTPRoute, ReferenceGrant } from '../../../engine/api/gateway/fields.ts';
import { GATEWAY_GROUP } from '../../../engine/api/gateway/fields.ts';
import type { GatewayApiSummary } from '../../../protocol/kindSummary.ts';
import type { Stored } from '../../read/ObjectSource.ts';
import type { StoredObjects } from '../../read/StoredObjects.ts';
import { objectKey } from '../../read/StoredObjects.ts';
import { classFacts, gatewayFacts, grantFacts, routeFacts } from './gatewayFacts.ts';
import { listed, storedGatewayObjects } from './gatewayObjects.ts';

const LISTED_MAX = 50;

/** Returns what the inspector shows first of an object of Gateway API; undefined for any other. */
export function gatewaySummary(stored: StoredObjects, o: Stored): GatewayApiSummary | undefined {
  if (!o.apiVersion?.startsWith(`${GATEWAY_GROUP}/`)) return undefined;
  const objects = storedGatewayObjects(stored);
  const of = 'gatewayApi';
  if (o.kind === 'HTTPRoute') return { of, route: routeFacts(o as HTTPRoute, objects) };
  if (o.kind === 'ReferenceGrant') return { of, grant: grantFacts(o as ReferenceGrant) };
  if (o.kind === 'GatewayClass') {
    const name = o.metadata?.name ?? '';
    const all = listed<Gateway>(stored, 'gateways').filter((g) => g.spec.gatewayClassName === name);
    return { of, class: classFacts(name, objects), users: all.slice(0, LISTED_MAX).map(objectKey) };
  }
  if (o.kind !== 'Gateway') return undefined;
  const gateway = gatewayFacts(o as Gateway, objects);
  const routes = listed<HTTPRoute>(stored, 'httproutes').filter((r) =>
    r.spec.parentRefs?.some(
      ({ kind, namespace = r.metadata?.namespace, name }) =>
        `${kind}/${namespace}/${name}` === gateway.key,
    ),
  );
  return { of, gateway, users: routes.slice(0, LISTED_MAX).map(objectKey) };
}
