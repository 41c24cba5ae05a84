import type { WholeRequest } from '../../../../protocol/wholeRequest.ts';
import type { Beat, Scene } from '../../../base/stores/Scene.ts';
import type { RequestLeg } from '../../../base/stores/requestLegs.ts';
import { setLeg } from '../../../base/stores/trafficTab.ts';
import { REQUEST_LEGS } from '../../../base/stores/requestLegs.ts';
import { LEG_PICTURES } from '../legs/legPictures.ts';
import { absenceOf, drawnLegs, failedLeg, hasPicture, legState } from '../legs/legStates.ts';
import type { ServiceCount } from '../path/assumed.ts';
import { viewBeats } from '../path/viewBeats.ts';

/** Returns the beats of one leg of a request. A leg without a picture has one, which says why. */
export function legBeats(
  request: WholeRequest,
  leg: RequestLeg,
  later: boolean,
  count: ServiceCount,
): readonly Beat[] {
  if (hasPicture(request, leg))
    return leg === 'service'
      ? viewBeats(request.path!, later, count)
      : LEG_PICTURES[leg].beatsOf(request);
  const ended = request.ok ? 'good' : 'failed';
  const result = request.outcome === 'pending' ? 'waiting' : ended;
  return [{ name: `legs:leg.${leg}`, caption: absenceOf(request, leg), params: {}, ms: 0, result }];
}

/** Returns the nearest leg with a picture after a leg, or with -1 before it. */
export function legBeside(
  request: WholeRequest,
  leg: RequestLeg,
  direction: 1 | -1,
): RequestLeg | undefined {
  const offset = (other: RequestLeg) => REQUEST_LEGS.indexOf(other) - REQUEST_LEGS.indexOf(leg);
  return drawnLegs(request)
    .filter((other) => offset(other) * direction > 0)
    .at(direction > 0 ? 0 : -1);
}

/** Returns the caption's link to a failure in another leg, or from a skipped leg to the next one. */
export function legLink(request: WholeRequest, leg: RequestLeg): Scene['link'] {
  const failed = failedLeg(request);
  if (failed)
    return failed === leg ? undefined : { text: `legs:cause.${failed}`, act: () => setLeg(failed) };
  const other = legBeside(request, leg, 1) ?? legBeside(request, leg, -1);
  if (!other || legState(request, leg) !== 'skipped') return undefined;
  return { text: `legs:open.${other}`, act: () => setLeg(other) };
}
