import { use, useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { PictureFrame } from '../../../base/draw/PictureFrame.tsx';
import { PicturePlace } from '../../../base/draw/Place.ts';
import { DiagramActivity } from '../diagram/Activity.ts';
import { LoadLayer } from '../load/LoadLayer.tsx';
import { OverviewDrawing, OverviewList } from '../overview/OverviewDrawing.tsx';
import { overviewPlaces } from '../overview/overviewPlaces.ts';
import { passedCards } from '../overview/passedCards.ts';
import { type Ruled, useRuleNumber } from '../overview/useRuleNumber.ts';
import { RequestLayer } from '../request/RequestLayer.tsx';
import { largestScale, SMALLEST_TEXT } from './layout/Host.ts';
import { NAME_SIZE, type OverviewLayout, PLAN_MARGIN } from './layout/layOutOverview.ts';

interface Props {
  readonly layout: OverviewLayout;
  /** The index of the state that is drawn. */
  readonly shown: number;
  readonly state: Ruled;
  /** The keys of what the picture points at. */
  readonly lit: readonly string[];
}

/** One state of an overview, with its request and its load. */
export function StillOverview({ layout, shown, state, lit }: Props) {
  const { t } = useTranslation('diagram');
  const { width, height, box, isList, place } = layout;
  const overview = layout.states[shown]!;
  const { graph, plan } = overview;
  const places = useMemo(() => overviewPlaces(plan, graph, NAME_SIZE), [plan, graph]);
  const chosen = lit.map((key) => graph.homeOf(key)?.card.key);
  const path = passedCards(graph, use(DiagramActivity));
  const attention = { chosen, path, rule: useRuleNumber(graph, state) };
  const scaleMax = largestScale(use(PicturePlace));
  return (
    <PicturePlace value={place}>
      <PictureFrame box={box} layouts={[{ width, height, smallestText: SMALLEST_TEXT, scaleMax }]}>
        <div
          className="dg-content ov-drawing"
          style={
            isList ? { width } : { width: places.width, height: places.height, margin: PLAN_MARGIN }
          }
        >
          <div role="tree" aria-label={t('name')}>
            {isList ? (
              <OverviewList {...{ overview, attention }} />
            ) : (
              <OverviewDrawing {...{ overview, attention }} size={NAME_SIZE} />
            )}
          </div>
          {!isList && <LoadLayer places={places} />}
          {!isList && <RequestLayer places={places} />}
        </div>
      </PictureFrame>
    </PicturePlace>
  );
}
