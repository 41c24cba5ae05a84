import type { ServedCertificate } from '../../../api/certificates/Certificate.ts';
import { secretCertificate } from '../../../api/certificates/keyPair.ts';
import type { Gateway, GatewayClass, Listener, Reference } from '../../../api/gateway/fields.ts';
import { GATEWAY_CONTROLLER, GATEWAY_GROUP } from '../../../api/gateway/fields.ts';
import { unmodelledInGateway, unmodelledInListener } from '../../../api/gateway/unmodelled.ts';
import type { Failure, GatewayObjects } from './GatewayObjects.ts';
import { covers } from './hostnames.ts';
import { kindText, missingGrant, targetKey } from './references.ts';

/** The port on which a Gateway's Pod answers its readiness probe. */
export const READINESS_PORT = 19_003;

/** The state of a listener. Each failure is that of the condition of the same name. */
export interface CheckedListener {
  readonly listener: Listener;
  readonly accepted: Failure | undefined;
  readonly resolvedRefs: Failure | undefined;
  readonly conflicted: Failure | undefined;
  /** The other HTTPS listener on its port whose host names overlap with its own. */
  readonly overlaps: string | undefined;
  readonly certificates: readonly ServedCertificate[];
  /** It is accepted and, for HTTPS, has its certificates. */
  readonly serves: boolean;
}

export interface CheckedGateway {
  readonly accepted: Failure | undefined;
  readonly listeners: readonly CheckedListener[];
}

/** Returns whether a Gateway is of a class of this controller. */
export function isServed(gateway: Gateway, objects: GatewayObjects): boolean {
  const { spec } = objects.gatewayClass(gateway.spec.gatewayClassName) ?? {};
  return spec?.controllerName === GATEWAY_CONTROLLER;
}

function parametersFailure(ref: Reference | undefined): Failure | undefined {
  return (
    ref && {
      reason: 'InvalidParameters',
      message: `This controller takes no parameters, but parametersRef names the ${kindText(ref)} ${ref.name}`,
    }
  );
}

/** Returns why a class of this controller is not accepted. */
export function classFailure({ spec }: GatewayClass): Failure | undefined {
  return parametersFailure(spec.parametersRef);
}

const isHttp = ({ protocol }: Listener): boolean => protocol === 'HTTP' || protocol === 'HTTPS';

const isHttpRoute = (k: Pick<Reference, 'group' | 'kind'>): boolean =>
  k.group === GATEWAY_GROUP && k.kind === 'HTTPRoute';

/** Returns whether routes of the kind HTTPRoute may attach to a listener. */
export function takesHttpRoutes(listener: Listener): boolean {
  const { kinds = [] } = listener.allowedRoutes ?? {};
  return isHttp(listener) && (kinds.length === 0 || kinds.some(isHttpRoute));
}

function kindsFailure({ allowedRoutes }: Listener): Failure | undefined {
  const other = allowedRoutes?.kinds?.find((k) => !isHttpRoute(k));
  return (
    other && {
      reason: 'InvalidRouteKinds',
      message: `not modelled: routes of the kind ${other.kind}`,
    }
  );
}

function invalidCertificate(message: string): Failure {
  return { reason: 'InvalidCertificateRef', message };
}

function certificateAt(
  gateway: Gateway,
  ref: Reference,
  objects: GatewayObjects,
): ServedCertificate | Failure {
  const denied = missingGrant(gateway, ref, objects);
  if (denied) return denied;
  if (kindText(ref) !== 'Secret')
    return invalidCertificate(`A certificate must be a Secret, not a ${kindText(ref)}`);
  const key = targetKey(gateway, ref);
  const secret = objects.secret(key);
  if (!secret) return invalidCertificate(`The Secret ${key} does not exist`);
  const served = secretCertificate(secret);
  if (typeof served !== 'string') return served;
  return invalidCertificate(`The Secret ${key} holds no certificate with its key: ${served}`);
}

function certificatesOf(gateway: Gateway, listener: Listener, objects: GatewayObjects) {
  if (listener.protocol !== 'HTTPS') return [];
  const refs = listener.tls?.certificateRefs ?? [];
  if (refs.length === 0) return [invalidCertificate('An HTTPS listener needs tls.certificateRefs')];
  return refs.map((ref) => certificateAt(gateway, ref, objects));
}

function listenerFailure(listener: Listener): Failure | undefined {
  const feature = unmodelledInListener(listener);
  if (feature !== undefined) {
    const reason = isHttp(listener) ? 'UnsupportedValue' : 'UnsupportedProtocol';
    return { reason, message: `not modelled: ${feature}` };
  }
  if (listener.port !== READINESS_PORT) return undefined;
  const message = `The Gateway's Pod needs the port ${READINESS_PORT} for its readiness probe`;
  return { reason: 'PortUnavailable', message };
}

function checkListener(
  gateway: Gateway,
  listener: Listener,
  objects: GatewayObjects,
): CheckedListener {
  const { port, protocol, hostname = '' } = listener;
  const others = gateway.spec.listeners.filter(
    (l) => l !== listener && l.port === port && isHttp(l) && isHttp(listener),
  );
  const rival = others.find((l) => l.protocol !== protocol);
  const conflicted = rival && {
    reason: 'ProtocolConflict',
    message: `The listener ${rival.name} uses the port ${port} for ${rival.protocol}`,
  };
  const accepted = listenerFailure(listener) ?? conflicted;
  const found = certificatesOf(gateway, listener, objects);
  const invalid = found.find((c) => 'reason' in c);
  const overlapping = others.find(
    ({ hostname: other = '' }) => covers(other, hostname) || covers(hostname, other),
  );
  return {
    listener,
    accepted,
    resolvedRefs: invalid ?? kindsFailure(listener),
    conflicted,
    overlaps: protocol === 'HTTPS' && !rival ? overlapping?.name : undefined,
    certificates: found.flatMap((c) => ('reason' in c ? [] : [c])),
    serves: !accepted && !invalid,
  };
}

function gatewayFailure(gateway: Gateway, objects: GatewayObjects): Failure | undefined {
  const { gatewayClassName, infrastructure, addresses } = gateway.spec;
  const own = objects.gatewayClass(gatewayClassName);
  const parameters = parametersFailure(infrastructure?.parametersRef ?? own?.spec.parametersRef);
  if (parameters) return parameters;
  const address = addresses?.find(({ type }) => type !== 'IPAddress');
  if (address) {
    const message = `not modelled: addresses of the type ${address.type}`;
    return { reason: 'UnsupportedAddress', message };
  }
  const features = unmodelledInGateway(gateway).join(', ');
  return features === '' ? undefined : { reason: 'Invalid', message: `not modelled: ${features}` };
}

/** Returns whether a Gateway and each of its listeners are valid. */
export function checkGateway(gateway: Gateway, objects: GatewayObjects): CheckedGateway {
  const listeners = gateway.spec.listeners.map((l) => checkListener(gateway, l, objects));
  const noListener = listeners.every((l) => l.accepted)
    ? { reason: 'ListenersNotValid', message: 'No listener is accepted' }
    : undefined;
  return { accepted: gatewayFailure(gateway, objects) ?? noListener, listeners };
}
