import { useWorded } from '../../../base/i18n/useWorded.ts';
import { RichText } from '../../../base/kit/RichText.tsx';
import { SpokenStops } from './SpokenStops.tsx';
import { PinnedApplication, StillDiagram } from './StillDiagram.tsx';
import type { DrawingProps } from '../../../base/picture/PictureEntry.ts';
import { SpokenPods } from '../../../panels/canvas/SpokenPods.tsx';
import type { ApplicationFacts } from './ApplicationFacts.ts';
import { isHidden } from './hiddenCallouts.ts';
import { OrOwners } from './OrOwners.tsx';

const PHONE_HEIGHT = 520;

/** The diagram at the end of a run. */
export function RunApplication({ picture, facts, box, size, isAlone }: DrawingProps<ApplicationFacts>) {
  const worded = useWorded();
  const shown = facts.problems.filter((problem) => !isHidden(problem, picture.hide));
  const view = {
    step: picture,
    slide: facts,
    box: size === 'phone' ? { ...box, height: PHONE_HEIGHT } : box,
  };
  return (
    <>
      <div className="slide-lab flex-column" style={view.box} inert>
        <PinnedApplication {...view}>
          <OrOwners {...view}>
            <StillDiagram {...view} fills={isAlone || size === 'slide'} />
          </OrOwners>
        </PinnedApplication>
      </div>
      {facts.journey && <SpokenStops stops={facts.journey.stops.slice(0, picture.stop)} />}
      <p className="sr">
        <RichText text={shown.map(({ says }) => worded(says)).join(' ')} />
      </p>
      <SpokenPods />
    </>
  );
}
