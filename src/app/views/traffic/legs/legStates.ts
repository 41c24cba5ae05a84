import type { WholeRequest } from '../../../../protocol/wholeRequest.ts';
import type { RequestLeg } from '../../../base/stores/requestLegs.ts';
import { REQUEST_LEGS } from '../../../base/stores/requestLegs.ts';
import { ipOf } from '../path/steps.ts';

type LegState = 'passed' | 'failed' | 'skipped' | 'unreached';

/** Returns the leg that has the cause of a request's failure. An HTTP error has none. */
export function failedLeg({
  lookup,
  path,
  crossing,
  outcome,
  isUnserved,
}: WholeRequest): RequestLeg | undefined {
  if (isUnserved) return 'service';
  if (crossing) return (crossing.fault ?? crossing.responseFault) && 'network';
  if (path) return outcome === 'pending' && path.first.end === 'accepted' ? undefined : 'service';
  return outcome === 'unresolved' || lookup?.queries[lookup.last]!.fault ? 'name' : undefined;
}

export function hasPicture({ lookup, path, crossing }: WholeRequest, leg: RequestLeg): boolean {
  return { name: lookup, service: path, network: crossing }[leg] !== undefined;
}

/** Returns the legs that have a picture, in their order. */
export function drawnLegs(request: WholeRequest): readonly RequestLeg[] {
  return REQUEST_LEGS.filter((leg) => hasPicture(request, leg));
}

export function legState(request: WholeRequest, leg: RequestLeg): LegState {
  if (failedLeg(request) === leg) return 'failed';
  // A headless Service keeps its picture, in which the packet passes the rules by.
  if (leg === 'service' && request.path?.setting.service.by === 'Headless') return 'skipped';
  if (hasPicture(request, leg)) return 'passed';
  const last = request.isUnserved ? 'service' : drawnLegs(request).at(-1)!;
  const isLater = REQUEST_LEGS.indexOf(leg) > REQUEST_LEGS.indexOf(last);
  return isLater && !request.ok ? 'unreached' : 'skipped';
}

/** Returns the name or the IP that a request is sent to during a leg. */
export function destinationOf({ lookup, path, crossing }: WholeRequest, leg: RequestLeg): string {
  const service = path && ipOf(path.first.sent.to);
  return { name: lookup?.name, service, network: crossing?.server.ip }[leg] ?? '';
}

/** Returns the key of the sentence that says why a leg has no picture. */
export function absenceOf(request: WholeRequest, leg: RequestLeg) {
  if (legState(request, leg) === 'unreached') {
    const failed = failedLeg(request);
    if (!failed) return 'legs:absent.pending';
    return failed === 'name' ? 'legs:absent.afterName' : 'legs:absent.afterService';
  }
  if (leg === 'name') return 'legs:absent.name';
  if (request.isUnserved) return 'legs:absent.unserved';
  return request.crossing ? 'legs:absent.service' : 'legs:absent.connection';
}
