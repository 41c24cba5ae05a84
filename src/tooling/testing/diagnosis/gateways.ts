import { GATEWAY_CONTROLLER, GATEWAY_GROUP } from '../../../engine/api/gateway/fields.ts';
import { object } from './objects.ts';

/** Returns the Gateway `edge` with its class. A listener is `http` on port 80 by default. */
export function gateway(listeners: readonly object[] = [{}], patch: object = {}, name = 'edge') {
  const all = listeners.map((own) => ({ name: 'http', port: 80, protocol: 'HTTP', ...own }));
  return [
    object('GatewayClass', 'kubarium', { spec: { controllerName: GATEWAY_CONTROLLER } }),
    object('Gateway', name, { spec: { gatewayClassName: 'kubarium', listeners: all } }, patch),
  ];
}

/** Returns the listener `https` on port 443 with references to Secrets. */
export function https(...references: readonly object[]) {
  const certificateRefs = references.map((own) => ({ group: '', kind: 'Secret', ...own }));
  return { name: 'https', port: 443, protocol: 'HTTPS', tls: { certificateRefs } };
}

/** Returns an entry of `parentRefs`, by default for the Gateway `edge`. */
export const parent = (own: object = {}) => ({
  group: GATEWAY_GROUP,
  kind: 'Gateway',
  name: 'edge',
  ...own,
});

/** Returns a rule with backends, each by default port 80 of the Service `web`. */
export const sendsTo = (...backends: readonly object[]) => ({
  backendRefs: backends.map((own) => ({
    group: '',
    kind: 'Service',
    name: 'web',
    port: 80,
    ...own,
  })),
});

/** Returns the HTTPRoute `shop`, which by default leads from `edge` to `web`. */
export const route = (spec: object = {}, patch: object = {}, name = 'shop') =>
  object(
    'HTTPRoute',
    name,
    { spec: { parentRefs: [parent()], rules: [sendsTo({})], ...spec } },
    patch,
  );

/** Returns the patch with which a controller reports a failed condition of a route at `edge`. */
export const refusedRoute = (type: string, reason?: string, message?: string) => ({
  status: {
    parents: [{ parentRef: parent(), conditions: [{ type, status: 'False', reason, message }] }],
  },
});
