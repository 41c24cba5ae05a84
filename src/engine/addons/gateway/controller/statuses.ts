import type {
  Gateway,
  GatewayClass,
  HTTPRoute,
  ListenerStatus,
  ParentStatus,
} from '../../../api/gateway/fields.ts';
import { GATEWAY_CONTROLLER, GATEWAY_GROUP } from '../../../api/gateway/fields.ts';
import type { Condition } from '../../../api/meta/condition.ts';
import type { KubeObject } from '../../../api/meta/ObjectMeta.ts';
import { semanticEqual } from '../../../api/meta/semanticEqual.ts';
import { rfc3339 } from '../../../sim/rfc3339.ts';
import type { Attachment } from '../rules/attachments.ts';
import type { CheckedGateway, CheckedListener } from '../rules/checkGateway.ts';
import { classFailure, takesHttpRoutes } from '../rules/checkGateway.ts';
import type { Failure } from '../rules/GatewayObjects.ts';

/** In alphabetical order, as the API demands. */
const FEATURES = `Gateway GatewayAddressEmpty GatewayHTTPListenerIsolation
GatewayInfrastructure GatewayPort8080
HTTPRoute HTTPRoute303RedirectStatusCode
HTTPRoute307RedirectStatusCode HTTPRoute308RedirectStatusCode
HTTPRouteBackendRequestHeaderModification HTTPRouteBackendTimeout HTTPRouteDestinationPortMatching
HTTPRouteHostRewrite HTTPRouteMethodMatching HTTPRouteNamedRouteRule HTTPRouteParentRefPort
HTTPRoutePathRedirect HTTPRoutePathRewrite HTTPRoutePortRedirect HTTPRouteQueryParamMatching
HTTPRouteRequestTimeout HTTPRouteResponseHeaderModification HTTPRouteSchemeRedirect ReferenceGrant`;

type Verdict = Pick<Condition, 'type' | 'status' | 'reason' | 'message'>;

/** What the status of a Gateway reports besides its validity. */
export interface GatewayFacts {
  readonly address: string | undefined;
  /** Why its Service or its Pod does not serve. */
  readonly unready: Failure | undefined;
  readonly attachedRoutes: (listener: string) => number;
}

function verdict(type: string, failure: Failure | undefined, message: string): Verdict {
  return failure
    ? { type, status: 'False', ...failure }
    : { type, status: 'True', reason: type, message };
}

function resolvedRefs(failure: Failure | undefined): Verdict {
  return verdict('ResolvedRefs', failure, 'All references are resolved');
}

/** Adds the object's generation, and the time at which each status last changed. */
function conditionsOf(
  { metadata }: KubeObject,
  verdicts: readonly Verdict[],
  old: readonly Condition[] | undefined,
  now: number,
): readonly Condition[] {
  return verdicts.map((v) => {
    const same = old?.find((c) => c.type === v.type && c.status === v.status);
    const lastTransitionTime = same?.lastTransitionTime ?? rfc3339(now);
    return { ...v, lastTransitionTime, observedGeneration: metadata?.generation ?? 0 };
  });
}

/** Returns the conditions of the types that other controllers write. */
function foreign(old: readonly Condition[] = []): readonly Condition[] {
  return old.filter(({ type }) => type?.includes('/'));
}

export function classStatus(own: GatewayClass, now: number): GatewayClass['status'] {
  const old = own.status?.conditions;
  const accepted = verdict('Accepted', classFailure(own), 'The controller serves this class');
  return {
    conditions: [...conditionsOf(own, [accepted], old, now), ...foreign(old)],
    supportedFeatures: FEATURES.split(/\s/).map((name) => ({ name })),
  };
}

function listenerVerdicts(l: CheckedListener, unready: Failure | undefined): readonly Verdict[] {
  const invalid = l.serves ? undefined : (l.accepted ?? l.resolvedRefs);
  const pending = unready && { reason: 'Pending', message: unready.message };
  const overlap = {
    type: 'OverlappingTLSConfig',
    status: 'True',
    reason: 'OverlappingHostnames',
    message: `The listener ${l.overlaps} has some of the same host names on this port`,
  };
  return [
    verdict('Accepted', l.accepted, 'The listener is accepted'),
    verdict(
      'Programmed',
      invalid ? { ...invalid, reason: 'Invalid' } : pending,
      'The listener serves',
    ),
    resolvedRefs(l.resolvedRefs),
    l.conflicted
      ? { type: 'Conflicted', status: 'True', ...l.conflicted }
      : { type: 'Conflicted', status: 'False', reason: 'NoConflicts', message: 'No conflicts' },
    ...(l.overlaps === undefined ? [] : [overlap]),
  ];
}

function acceptedVerdict({ accepted, listeners }: CheckedGateway): Verdict {
  const all = verdict('Accepted', accepted, 'The Gateway is accepted');
  const invalid = listeners.filter((l) => !l.serves).map((l) => l.listener.name);
  if (accepted || invalid.length === 0) return all;
  return {
    ...all,
    reason: 'ListenersNotValid',
    message: `Invalid listeners: ${invalid.join(', ')}`,
  };
}

export function gatewayStatus(
  gateway: Gateway,
  checked: CheckedGateway,
  facts: GatewayFacts,
  now: number,
): Gateway['status'] {
  const old = gateway.status;
  const invalid = checked.listeners.some((l) => l.serves)
    ? checked.accepted?.message
    : 'No listener is valid';
  const unready = invalid === undefined ? facts.unready : { reason: 'Invalid', message: invalid };
  const own = [acceptedVerdict(checked), verdict('Programmed', unready, 'The Gateway serves')];
  const listeners = checked.listeners.map((l): ListenerStatus => {
    const { name } = l.listener;
    const before = old?.listeners?.find((s) => s.name === name)?.conditions;
    return {
      name,
      attachedRoutes: facts.attachedRoutes(name),
      supportedKinds: takesHttpRoutes(l.listener)
        ? [{ group: GATEWAY_GROUP, kind: 'HTTPRoute' }]
        : [],
      conditions: conditionsOf(gateway, listenerVerdicts(l, unready), before, now),
    };
  });
  return {
    ...(facts.address && { addresses: [{ type: 'IPAddress', value: facts.address }] }),
    conditions: [...conditionsOf(gateway, own, old?.conditions, now), ...foreign(old?.conditions)],
    listeners,
  };
}

/** Returns the entries of a route's status: those of other controllers, then its own. */
export function routeParents(
  route: HTTPRoute,
  attachments: readonly Attachment[],
  unresolved: Failure | undefined,
  now: number,
): readonly ParentStatus[] {
  const old = route.status?.parents ?? [];
  const isOwn = (p: ParentStatus): boolean => p.controllerName === GATEWAY_CONTROLLER;
  const own = attachments.map(({ parentRef, failure }): ParentStatus => {
    const before = old.find((p) => isOwn(p) && semanticEqual(p.parentRef, parentRef))?.conditions;
    const all = [verdict('Accepted', failure, 'The route is accepted'), resolvedRefs(unresolved)];
    const conditions = [...conditionsOf(route, all, before, now), ...foreign(before)];
    return { parentRef, controllerName: GATEWAY_CONTROLLER, conditions };
  });
  // Keeps the order when nothing changes, so that two controllers do not write by turns.
  if (semanticEqual(old.filter(isOwn), own)) return old;
  return [...old.filter((p) => !isOwn(p)), ...own].slice(0, 32);
}
