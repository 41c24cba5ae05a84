import type { Gateway, GatewayClass, HTTPRoute } from '../../api/gateway/fields.ts';
import { GATEWAY_CLASS, GATEWAY_CONTROLLER, GATEWAY_GROUP } from '../../api/gateway/fields.ts';
import {
  ENABLE_GATEWAY,
  UNMODELLED_KINDS,
  unmodelledInGateway,
  unmodelledInListener,
  unmodelledInRoute,
} from '../../api/gateway/unmodelled.ts';
import type { Environment } from '../Task.ts';
import type { AdmissionPlugin } from './Admission.ts';

const notModelled = (feature: string): string => `not modelled: ${feature}`;

function classNamed(env: Environment, name: string): GatewayClass | undefined {
  return env.get(`${GATEWAY_GROUP}/gatewayclasses`, '', name) as GatewayClass | undefined;
}

const isOwn = (c: GatewayClass | undefined): boolean =>
  c?.spec?.controllerName === GATEWAY_CONTROLLER;

function isEnabled(env: Environment): boolean {
  return env.get('deployments', 'gateway-system', 'gateway-controller') !== undefined;
}

function offer(env: Environment, name = ''): string {
  const steps = [
    ...(isEnabled(env) && classNamed(env, GATEWAY_CLASS) ? [] : [`run "${ENABLE_GATEWAY}"`]),
    ...(name === GATEWAY_CLASS ? [] : [`set gatewayClassName to "${GATEWAY_CLASS}"`]),
  ];
  return `to use the built-in one, ${steps.join(' and ')}`;
}

function gatewayWarnings(gateway: Gateway, env: Environment): readonly string[] {
  const { gatewayClassName: name, listeners, allowedListeners } = gateway.spec;
  const own = classNamed(env, name);
  if (!isOwn(own) || !isEnabled(env)) {
    // A real controller can connect to `kubarium serve`.
    if (env.host && own && !isOwn(own)) return [];
    const shown = name.replace(/[^ -~]/g, '?');
    return [
      `no controller serves the GatewayClass "${shown}"; ${offer(env, isOwn(own) ? GATEWAY_CLASS : name)}`,
    ];
  }
  const allowsSets = (allowedListeners?.namespaces?.from ?? 'None') !== 'None';
  const features = new Set([
    ...listeners.flatMap((l) => unmodelledInListener(l) ?? []),
    ...unmodelledInGateway(gateway),
    ...(allowsSets ? ['ListenerSets (spec.allowedListeners)'] : []),
  ]);
  return [...features].map(notModelled);
}

function routeWarnings(route: HTTPRoute): readonly string[] {
  const { parentRefs = [], rules = [] } = route.spec;
  const filters = rules
    .flatMap((r) => [r, ...(r.backendRefs ?? [])])
    .flatMap((x) => x.filters ?? []);
  const features = new Set([
    ...unmodelledInRoute(route).map((feature) => `${feature}; this route is not accepted`),
    ...parentRefs.flatMap(({ kind }) => (kind === 'Gateway' ? [] : `parents of the kind ${kind}`)),
    ...filters.flatMap((f) =>
      f.extensionRef ? 'the filter ExtensionRef; its requests get 500' : [],
    ),
  ]);
  return [...features].map(notModelled);
}

/** Warns of objects of Gateway API on which no controller acts as they ask. Has no upstream counterpart. */
export const unservedGateways: AdmissionPlugin = {
  name: 'UnservedGateways',
  kinds: [],
  customKinds: ['GatewayClass', 'Gateway', 'HTTPRoute', ...UNMODELLED_KINDS],
  warnings({ kind, object, subresource }, env) {
    if (!object || subresource || kind.group !== GATEWAY_GROUP || !('spec' in object)) return [];
    if (kind.kind === 'Gateway') return gatewayWarnings(object as Gateway, env);
    if (env.host && !isEnabled(env)) return [];
    if (kind.kind === 'HTTPRoute') return routeWarnings(object as HTTPRoute);
    if (kind.kind !== 'GatewayClass')
      return [notModelled(`${kind.kind}; it is stored, and no controller acts on it`)];
    const { controllerName } = (object as GatewayClass).spec;
    if (controllerName === GATEWAY_CONTROLLER || env.host) return [];
    return [notModelled(`the controller ${controllerName}; ${offer(env)}`)];
  },
};
