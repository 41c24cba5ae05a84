import { goDuration } from '../../../go/duration.ts';
import type {
  BackendReference,
  HTTPRoute,
  RouteFilter,
  RouteRule,
} from '../../../api/gateway/fields.ts';
import { SECOND } from '../../../sim/time.ts';
import type { Failure, GatewayObjects } from './GatewayObjects.ts';
import { kindText, missingGrant, targetKey } from './references.ts';

/** The time limit of a rule without `timeouts`. The specification leaves it to the implementation. */
const USUAL_TIMEOUT_US = 60 * SECOND;

export interface CompiledBackend {
  /** `namespace/name`. */
  readonly service: string;
  readonly port: number;
  readonly weight: number;
  readonly filters: readonly RouteFilter[];
  /** Why its share of the requests gets the status 500. */
  readonly failure?: Failure;
}

/** What a proxy does with the requests that match a rule. */
export interface CompiledRule {
  readonly filters: readonly RouteFilter[];
  readonly backends: readonly CompiledBackend[];
  /** 0 for no limit. */
  readonly timeoutUs: number;
  /** Why all of its requests get the status 500. */
  readonly failure?: Failure;
}

/** A filter that cannot be resolved must not be skipped. */
function filterFailure(filters: readonly RouteFilter[]): Failure | undefined {
  const ref = filters.find((f) => f.extensionRef)?.extensionRef;
  return ref && { reason: 'InvalidKind', message: `not modelled: the filter ${kindText(ref)}` };
}

function backendFailure(
  route: HTTPRoute,
  ref: BackendReference,
  objects: GatewayObjects,
): Failure | undefined {
  if (kindText(ref) !== 'Service')
    return {
      reason: 'InvalidKind',
      message: `A backend must be a Service, not a ${kindText(ref)}`,
    };
  const denied = missingGrant(route, ref, objects);
  if (denied) return denied;
  const key = targetKey(route, ref);
  const { spec } = objects.service(key) ?? {};
  if (!spec) return { reason: 'BackendNotFound', message: `The Service ${key} does not exist` };
  if (spec.type === 'ExternalName')
    return { reason: 'InvalidKind', message: 'not modelled: a backend of the type ExternalName' };
  const port = spec.ports?.find((p) => p.port === ref.port && p.protocol === 'TCP');
  if (!port) {
    const message = `The Service ${key} has no TCP port ${ref.port}`;
    return { reason: 'BackendNotFound', message };
  }
  if (!/^(?:kubernetes\.io\/(?:h2c|wss)|https|grpc|http2)$/.test(port.appProtocol ?? ''))
    return undefined;
  const message = `not modelled: a backend with the appProtocol ${port.appProtocol}`;
  return { reason: 'UnsupportedProtocol', message };
}

/** Without retries a request has one call of a backend, so the shorter limit applies. */
function timeoutOf({ timeouts = {} }: RouteRule): number {
  const given = [timeouts.request, timeouts.backendRequest].flatMap(
    (t) => goDuration(t ?? '') ?? [],
  );
  if (given.length === 0) return USUAL_TIMEOUT_US;
  const limits = given.filter((us) => us > 0);
  return limits.length === 0 ? 0 : Math.min(...limits);
}

/** Resolves the backends, filters and time limits of a route's rules. */
export function compileRules(route: HTTPRoute, objects: GatewayObjects): readonly CompiledRule[] {
  return (route.spec.rules ?? []).map((rule) => {
    const backends = (rule.backendRefs ?? []).map((ref): CompiledBackend => {
      const { port = 0, weight = 1, filters = [] } = ref;
      const failure = backendFailure(route, ref, objects) ?? filterFailure(filters);
      return { service: targetKey(route, ref), port, weight, filters, ...(failure && { failure }) };
    });
    const { filters = [] } = rule;
    const failure = filterFailure(filters);
    return { filters, backends, timeoutUs: timeoutOf(rule), ...(failure && { failure }) };
  });
}

/** Returns the first reference of a route that is not resolved. */
export function unresolvedIn(rules: readonly CompiledRule[]): Failure | undefined {
  return rules.flatMap((rule) => [rule, ...rule.backends]).find((x) => x.failure)?.failure;
}
