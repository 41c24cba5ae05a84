import type { GatewayObjects } from '../../engine/addons/gateway/rules/GatewayObjects.ts';
import type {
  Gateway,
  HTTPRoute,
  Listener,
  ParentReference,
} from '../../engine/api/gateway/fields.ts';
import { GATEWAY_CONTROLLER, GATEWAY_GROUP } from '../../engine/api/gateway/fields.ts';
import type { KubeObject } from '../../engine/api/meta/ObjectMeta.ts';
import { keyOfObject } from '../../engine/client/Informer.ts';

/** Returns the Gateway `default/web`. A listener is HTTP on port 80 unless it has other settings. */
export function gatewayWith(
  listeners: readonly Partial<Listener>[],
  more: Partial<Gateway['spec']> = {},
): Gateway {
  const all = listeners.map((l, i) => ({ name: `l${i}`, port: 80, protocol: 'HTTP', ...l }));
  return {
    kind: 'Gateway',
    metadata: { namespace: 'default', name: 'web', generation: 3 },
    spec: { gatewayClassName: 'kubarium', listeners: all, ...more },
  };
}

/** Returns a route of `default/web` with one rule, unless `spec` has its own. */
export function routeWith(
  spec: HTTPRoute['spec'],
  metadata: KubeObject['metadata'] = {},
  parent: Partial<ParentReference> = {},
): HTTPRoute {
  const ref = {
    group: GATEWAY_GROUP,
    kind: 'Gateway',
    namespace: 'default',
    name: 'web',
    ...parent,
  };
  return {
    kind: 'HTTPRoute',
    metadata: {
      namespace: 'default',
      name: 'r',
      creationTimestamp: '2026-01-02T00:00:00Z',
      ...metadata,
    },
    spec: { parentRefs: [ref], rules: [{}], ...spec },
  };
}

/** Returns these objects and the class `kubarium`. */
export function objectsOf(...all: readonly object[]): GatewayObjects {
  const ofKind = (kind: string) => (all as KubeObject[]).filter((o) => o.kind === kind);
  const getter = (kind: string) => (key: string) =>
    ofKind(kind).find((o) => keyOfObject(o) === key) as never;
  return {
    gatewayClass: (name) =>
      name === 'kubarium' ? { spec: { controllerName: GATEWAY_CONTROLLER } } : undefined,
    gateway: getter('Gateway'),
    namespace: getter('Namespace'),
    service: getter('Service'),
    secret: getter('Secret'),
    grants: (namespace) =>
      ofKind('ReferenceGrant').filter((g) => g.metadata?.namespace === namespace) as never,
  };
}
