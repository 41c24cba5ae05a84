import { useMemo } from 'react';
import { useWorded } from '../../../base/i18n/useWorded.ts';
import { RichText } from '../../../base/kit/RichText.tsx';
import type { DrawingProps } from '../../../base/picture/PictureEntry.ts';
import { SpokenPods } from '../../../panels/canvas/SpokenPods.tsx';
import type { ApplicationFacts } from './ApplicationFacts.ts';
import { shownNamespace } from './applicationQuestions.ts';
import { comparedStates } from './comparedStates.ts';
import { OrOwners } from './OrOwners.tsx';
import { SpokenChanges } from './SpokenChanges.tsx';
import { SpokenStops } from './SpokenStops.tsx';
import { PinnedApplication, StillDiagram } from './StillDiagram.tsx';
import { stillsOf } from './stillsOf.ts';

const PHONE_HEIGHT = 520;

/** The diagram at one moment. It shares its layout with the one that it is compared with. */
export function RunApplication(props: DrawingProps<ApplicationFacts>) {
  const { picture, facts, other, side, isAlone, isBefore, size } = props;
  const worded = useWorded();
  const { stills, shown, hasRequest } = useMemo(() => {
    const { states, of } = comparedStates(facts, other, { side, isAlone, picture });
    const compared = { states, of, isWithheld: isBefore };
    return {
      stills: stillsOf(picture, compared, shownNamespace(picture, facts)),
      shown: of === 'runs' ? side! : states.indexOf(facts),
      hasRequest: states.some(({ journey }) => journey),
    };
  }, [picture, facts, other, side, isAlone, isBefore]);
  const state = stills.states[shown]!;
  const isRuled = Boolean(stills.ruleRoom?.framed.length);
  const box = size === 'phone' ? { ...props.box, height: PHONE_HEIGHT } : props.box;
  return (
    <>
      <div className="slide-lab flex-column" style={box} inert>
        <PinnedApplication facts={facts} state={state} stop={picture.stop}>
          <OrOwners {...props} box={box} isRuled={isRuled}>
            <StillDiagram {...{ stills, shown, hasRequest }} journey={facts.journey} />
          </OrOwners>
        </PinnedApplication>
      </div>
      {facts.journey && <SpokenStops stops={facts.journey.stops.slice(0, picture.stop)} />}
      <p className="sr">
        <RichText text={state.findings.map(({ says }) => worded(says)).join(' ')} />
      </p>
      <SpokenChanges changes={state.changes} />
      <SpokenPods />
    </>
  );
}
