import { use, useMemo } from 'react';
import { isUnbounded } from '../../../base/draw/Place.ts';
import { useWorded } from '../../../base/i18n/useWorded.ts';
import { RichText } from '../../../base/kit/RichText.tsx';
import { type NeighborSlide, NeighborSlides } from '../../../base/picture/NeighborSlides.ts';
import type { DrawingProps } from '../../../base/picture/PictureEntry.ts';
import { SpokenPods } from '../../../panels/canvas/SpokenPods.tsx';
import { type Activity, DiagramActivity } from '../diagram/Activity.ts';
import { Age, lastCallOf, secondsBetween } from '../diagram/Age.tsx';
import { flowsOf, sharesOf } from '../load/flows.ts';
import type { ApplicationFacts } from './ApplicationFacts.ts';
import type { StillState } from './layout/Stills.ts';
import { OrOwners } from './OrOwners.tsx';
import { RequestLine } from './RequestLine.tsx';
import { shownStill } from './shownStill.ts';
import { SpokenChanges } from './SpokenChanges.tsx';
import { SpokenStops } from './SpokenStops.tsx';
import { StillDrawing } from './StillDrawing.tsx';
import type { DiagramFields } from './traits.ts';
import '../application.css';

const PHONE_HEIGHT = 520;

/** `stop` is the number of the request's last stop that is drawn. */
function activityOf(facts: ApplicationFacts, state: StillState, stop = 1): Activity {
  const { application, journey, load, rollouts, at, hidesCauses = false } = facts;
  const { findings } = state;
  const flows = load ? flowsOf(load, application) : [];
  return {
    flows,
    journey,
    hidesCauses,
    namespaces: state.facts.namespaces,
    problems: findings,
    // A problem's callout takes the place of the bar.
    rollouts: rollouts.filter(({ key }) => !findings.some((problem) => problem.at === key)),
    shares: sharesOf(flows),
    stop: Math.min(stop, journey?.stops.length ?? 1) - 1,
    isPlayed: false,
    renderAge: (service) => (
      <Age seconds={secondsBetween(lastCallOf(service, application.calls), at)} />
    ),
  };
}

const stillOfSlide = ({ own, other }: NeighborSlide) =>
  shownStill({
    picture: own.picture as DiagramFields,
    facts: own.facts as ApplicationFacts,
    other: other?.facts as ApplicationFacts | undefined,
    isAlone: true,
    isBefore: own.isBefore,
  });

/** The diagram at one moment. It shares its layout with the one that it is compared with, and with neighboring slides. */
export function RunApplication(props: DrawingProps<ApplicationFacts, DiagramFields>) {
  const { picture, facts, other, side, isAlone, isBefore, place } = props;
  const worded = useWorded();
  const neighbors = use(NeighborSlides);
  const { slides, index } = useMemo(() => {
    const own = neighbors?.findIndex((one) => one.own.facts === facts) ?? -1;
    return own < 0
      ? { slides: [shownStill({ picture, facts, other, side, isAlone, isBefore })], index: 0 }
      : { slides: neighbors!.map(stillOfSlide), index: own };
  }, [picture, facts, other, side, isAlone, isBefore, neighbors]);
  const { stills, shown, hasRequest } = slides[index]!;
  const state = stills.states[shown]!;
  const activity = useMemo(
    () => activityOf(facts, state, picture.stop),
    [facts, state, picture.stop],
  );
  // In a low place the drawing scrolls, and no room is kept for a later request.
  const { dropsUnlit } = place;
  const hasLine = dropsUnlit ? facts.journey !== undefined : hasRequest;
  const isRuled = Boolean(stills.ruleRoom?.framed.length);
  const box = isUnbounded(place) ? { ...place.box, height: PHONE_HEIGHT } : place.box;
  return (
    <>
      <div className="slide-lab flex-column" style={box} inert={!dropsUnlit}>
        <DiagramActivity value={activity}>
          <OrOwners {...props} place={{ ...place, box }} isRuled={isRuled}>
            {hasLine && <RequestLine />}
            <StillDrawing {...{ slides, index }} selected={facts.selected} />
          </OrOwners>
        </DiagramActivity>
      </div>
      {facts.journey && !facts.hidesCauses && (
        <SpokenStops stops={facts.journey.stops.slice(0, picture.stop)} />
      )}
      <p className="sr">
        <RichText text={state.findings.map(({ says }) => worded(says)).join(' ')} />
      </p>
      <SpokenChanges changes={state.changes} />
      <SpokenPods pods={facts.pods} />
    </>
  );
}
