import type { Gateway } from '../../../api/gateway/fields.ts';
import { GATEWAY_GROUP, GATEWAY_NAME_LABEL } from '../../../api/gateway/fields.ts';
import type { KubeObject, ObjectMeta } from '../../../api/meta/ObjectMeta.ts';
import { keyOfObject } from '../../../client/Informer.ts';
import { hashHex, hashString } from '../../../sim/hash.ts';
import type { CheckedGateway } from '../rules/checkGateway.ts';
import { READINESS_PORT } from '../rules/checkGateway.ts';

/** Holds a hash of what the controller wants, so that it notices removed fields. */
export const WANTED = 'kubarium/gateway-hash';

/** An object that the controller keeps for a Gateway. */
export interface ProxyObject extends KubeObject {
  readonly metadata: ObjectMeta;
  readonly spec: object;
}

const shortHash = (text: string): string => hashHex(hashString(text)).slice(0, 8);

/** Returns `GATEWAY-CLASS`, the name of a Gateway's Deployment and Service, made valid for both. */
export function proxyName({ metadata, spec }: Gateway): string {
  const name = `${metadata?.name}-${spec.gatewayClassName}`;
  if (/^[a-z][-a-z\d]{0,61}[a-z\d]$/.test(name)) return name;
  return `gateway-${name.replace(/[^a-z\d]/g, '-').slice(0, 46)}-${shortHash(name)}`;
}

function selectorOf(gateway: Gateway): Record<string, string> {
  const name = gateway.metadata?.name ?? '';
  return {
    'app.kubernetes.io/name': 'gateway-proxy',
    [GATEWAY_NAME_LABEL]: name.length <= 63 ? name : proxyName(gateway),
  };
}

function decorations(gateway: Gateway): ObjectMeta {
  const { labels, annotations } = gateway.spec.infrastructure ?? {};
  return { labels: { ...labels, ...selectorOf(gateway) }, ...(annotations && { annotations }) };
}

function owned(gateway: Gateway, apiVersion: string, kind: string, spec: object): ProxyObject {
  const { name = '', namespace = '', uid = '' } = gateway.metadata ?? {};
  const { labels, annotations } = decorations(gateway);
  const owner = { apiVersion: `${GATEWAY_GROUP}/v1`, kind: 'Gateway', name, uid, controller: true };
  const hash = shortHash(JSON.stringify([labels, annotations, spec]));
  const metadata = {
    name: proxyName(gateway),
    namespace,
    labels,
    annotations: { ...annotations, [WANTED]: hash },
    ownerReferences: [owner],
  };
  return { apiVersion, kind, metadata, spec };
}

/** The Pod meets the standard `restricted`. The number of replicas is left to the user. */
export function proxyDeployment(gateway: Gateway): ProxyObject {
  const container = {
    name: 'proxy',
    image: 'kubarium/gateway-proxy:v1.6.0',
    args: [`--gateway=${keyOfObject(gateway)}`],
    readinessProbe: {
      httpGet: { path: '/ready', port: READINESS_PORT },
      initialDelaySeconds: 1,
      periodSeconds: 2,
    },
    resources: { requests: { cpu: '10m', memory: '32Mi' }, limits: { memory: '128Mi' } },
    securityContext: {
      runAsNonRoot: true,
      allowPrivilegeEscalation: false,
      capabilities: { drop: ['ALL'] },
      seccompProfile: { type: 'RuntimeDefault' },
    },
  };
  return owned(gateway, 'apps/v1', 'Deployment', {
    selector: { matchLabels: selectorOf(gateway) },
    template: {
      metadata: decorations(gateway),
      spec: { automountServiceAccountToken: false, containers: [container] },
    },
  });
}

export function proxyService(gateway: Gateway, { listeners }: CheckedGateway): ProxyObject {
  const ports = new Set(listeners.filter((l) => !l.accepted).map((l) => l.listener.port));
  const loadBalancerIP = gateway.spec.addresses?.find((a) => a.value)?.value;
  return owned(gateway, 'v1', 'Service', {
    type: 'LoadBalancer',
    ...(loadBalancerIP && { loadBalancerIP }),
    selector: selectorOf(gateway),
    ports: [...ports].map((port) => ({ name: `port-${port}`, port, targetPort: port })),
  });
}

/** Returns whether a value has all that another has. Defaults and a user's additions do not count. */
function includes(actual: unknown, wanted: unknown): boolean {
  if (typeof wanted !== 'object' || wanted === null) return actual === wanted;
  const fields = (actual ?? {}) as Readonly<Record<string, unknown>>;
  return Object.entries(wanted).every(([key, value]) => includes(fields[key], value));
}

/** Returns the update that an object needs, if any. */
export function updateOf(actual: KubeObject, wanted: ProxyObject): ProxyObject | undefined {
  if (includes(actual, wanted)) return undefined;
  const { loadBalancerIP: _, ...spec } = (actual as { spec?: { loadBalancerIP?: string } }).spec!;
  const metadata = { ...actual.metadata, ...wanted.metadata };
  return { ...actual, metadata, spec: { ...spec, ...wanted.spec } };
}
