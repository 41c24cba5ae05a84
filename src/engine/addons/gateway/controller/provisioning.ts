import type { Gateway } from '../../../api/gateway/fields.ts';
import type { KubeObject } from '../../../api/meta/ObjectMeta.ts';
import type { CheckedGateway } from '../rules/checkGateway.ts';
import type { Failure } from '../rules/GatewayObjects.ts';
import type { GatewayCaches } from './GatewayCaches.ts';
import type { ProxyObject } from './proxyObjects.ts';
import { proxyDeployment, proxyName, proxyService, updateOf } from './proxyObjects.ts';
import type { GatewayFacts } from './statuses.ts';

/** A request that changes an object. */
export interface Write {
  readonly method: 'POST' | 'PUT' | 'DELETE';
  readonly path: string;
  readonly body?: KubeObject;
}

function isOwnedBy(gateway: Gateway, { metadata }: KubeObject): boolean {
  return metadata?.ownerReferences?.some((o) => o.uid === gateway.metadata?.uid) ?? false;
}

function collectionOf({ kind, metadata }: KubeObject): string {
  const namespace = `namespaces/${metadata?.namespace}`;
  return kind === 'Service'
    ? `/api/v1/${namespace}/services`
    : `/apis/apps/v1/${namespace}/deployments`;
}

const pathOf = (o: KubeObject): string => `${collectionOf(o)}/${o.metadata?.name}`;

function writeFor(gateway: Gateway, wanted: ProxyObject, actual?: KubeObject): Write | undefined {
  if (!actual) return { method: 'POST', path: collectionOf(wanted), body: wanted };
  if (!isOwnedBy(gateway, actual) || actual.metadata?.deletionTimestamp) return undefined;
  const body = updateOf(actual, wanted);
  return body && { method: 'PUT', path: pathOf(wanted), body };
}

function presentObjects(gateway: Gateway, caches: GatewayCaches) {
  const key = `${gateway.metadata?.namespace}/${proxyName(gateway)}`;
  return { service: caches.services.get(key), deployment: caches.deployments.get(key) };
}

/**
 * Returns the next write that a Gateway's Service and Deployment need. `checked` is undefined for a
 * Gateway that is not accepted or has another controller; it has neither.
 */
export function nextWrite(
  gateway: Gateway,
  checked: CheckedGateway | undefined,
  caches: GatewayCaches,
): Write | undefined {
  const { service, deployment } = presentObjects(gateway, caches);
  const obsolete = caches
    .createdFor(gateway)
    .find(
      (o) => !o.metadata?.deletionTimestamp && (!checked || (o !== service && o !== deployment)),
    );
  if (obsolete) return { method: 'DELETE', path: pathOf(obsolete) };
  if (!checked || gateway.metadata?.deletionTimestamp) return undefined;
  return (
    writeFor(gateway, proxyService(gateway, checked), service) ??
    writeFor(gateway, proxyDeployment(gateway), deployment)
  );
}

function addressFailure({ spec }: Gateway, address: string | undefined): Failure | undefined {
  const missing = spec.addresses?.find(({ value }) => value && value !== address)?.value;
  if (missing !== undefined) {
    const message = `The load balancer has not assigned ${missing}; it assigns one free address of its pool`;
    return { reason: 'AddressNotUsable', message };
  }
  if (address !== undefined) return undefined;
  return { reason: 'AddressNotAssigned', message: 'The load balancer has not assigned an address' };
}

/** Returns the address of a Gateway and why it does not serve. `refusal` is the error of the last write. */
export function provisioned(
  gateway: Gateway,
  caches: GatewayCaches,
  refusal: string | undefined,
): Pick<GatewayFacts, 'address' | 'unready'> {
  const { service, deployment } = presentObjects(gateway, caches);
  const name = proxyName(gateway);
  const taken = [service, deployment].find((o) => o && !isOwnedBy(gateway, o));
  const address = taken ? undefined : service?.status?.loadBalancer?.ingress?.[0]?.ip;
  const message = taken ? `The ${taken.kind} ${name} does not belong to this Gateway` : refusal;
  if (message !== undefined) return { address, unready: { reason: 'NoResources', message } };
  const noPod = deployment?.status?.availableReplicas
    ? undefined
    : { reason: 'NoResources', message: `The Deployment ${name} has no available Pod` };
  return { address, unready: addressFailure(gateway, address) ?? noPod };
}
