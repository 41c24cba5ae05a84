import { use } from 'react';
import { useAwaitedContent } from '../../../base/kit/drawn.ts';
import { useFit } from '../../../base/draw/useFit.ts';
import { PicturePlace } from '../../../base/draw/Place.ts';
import { useBox } from '../../../base/draw/useBox.ts';
import type { Size } from '../../../base/kit/geometry.ts';
import type { SceneProps } from '../../../base/picture/SceneFacts.ts';
import { Grouped } from './Grouped.tsx';
import { SceneGroup } from './SceneGroup.tsx';
import { scoresHeight } from './ScoreRows.tsx';
import { needsBody, type Show } from './Show.ts';
import { Subject } from './Subject.tsx';
import '../../../base/draw/shapes.css';
import './schedule.css';
import './pictures.css';
import './grouped.css';
import './nodeCards.css';

/** The least size of the picture, and its height without the bodies of its cards, em. */
const LEAST = { width: 53, height: 22, frame: 8 };
/** The type must not exceed that of a presentation's caption, px. */
const FONT = { least: 12, most: 34 };
/** The size of the smallest labels, em. */
const SMALLEST = 0.93;

/** With the cards in a column: the least width, and the heights of the heading, of a card's frame and of its body, em. */
const COLUMN = { width: 24, heading: 6, frame: 4, passed: 9, refused: 12.5 };
/** With only the cards: the usual and the least width of three, and the heights of a heading and of a refusal, em. */
const CARDS = { width: 50, rowFrom: 39, heading: 2.8, refusal: 10 };
const CARD_FONT = { least: 14, most: 22 };

/** Returns the height of the cards of all nodes, one below the other, em. */
function columnHeight(show: Show): number {
  const pictures = [show.first, show.second ?? show.first];
  const cards = pictures.map(({ nodes }) => nodes.filter((node) => needsBody(node, show)));
  const facts = cards.flat().some((node) => node.refusal) ? COLUMN.refused : COLUMN.passed;
  const card = COLUMN.frame + Math.max(facts, scoresHeight(show));
  const count = Math.max(...cards.map((nodes) => nodes.length));
  return COLUMN.heading + count * card;
}

/** Returns the layouts with the Pod above the nodes. Their type has 22 px in a presentation at 1280 × 720. */
function wholeLayouts(show: Show, box: Size) {
  const type = { smallestText: SMALLEST, scaleMax: FONT.most };
  const height = Math.max(LEAST.height, LEAST.frame + scoresHeight(show));
  const row = { ...type, width: LEAST.width, height };
  const column = { ...type, width: COLUMN.width, height: columnHeight(show) };
  return box.height > box.width ? [column, row] : [row];
}

/** Returns the layouts of the cards alone, the same for both runs. The last one has only what decides. */
function cardLayouts(shows: readonly Show[], leastText: number) {
  const height = CARDS.heading + Math.max(CARDS.refusal, ...shows.map(scoresHeight));
  const type = {
    smallestText: SMALLEST,
    scaleMax: Math.max(CARD_FONT.least, leastText / SMALLEST),
  };
  return [
    { ...type, width: CARDS.width, height, scaleMax: Math.max(CARD_FONT.most, type.scaleMax) },
    { ...type, width: 0, height },
    { ...type, width: 0, height: 0 },
  ];
}

/** The nodes with their verdicts and scores. A run leaves out the Pod, because its manifest is in view. */
export function SchedulePicture({ facts: show, beat, run }: SceneProps<Show>) {
  const [measured, setElement] = useBox();
  const box = run?.place.box ?? measured;
  const other = run?.other ?? show;
  const { leastText } = use(PicturePlace);
  const layouts = run ? cardLayouts([show, other], leastText) : wholeLayouts(show, box);
  const { layout, scale } = useFit(box, layouts, run !== undefined);
  const em = run ? scale : Math.max(FONT.least, Math.floor(scale));
  const isColumn = run
    ? box.width < CARDS.rowFrom * em
    : layout.width === COLUMN.width && scale >= FONT.least;
  const form = run ? `node-cards ${layout.height === 0 ? 'low' : ''}` : 'large';
  const p = { show, step: show.steps[beat]! };
  return (
    <div
      className={run ? 'run-scene-stage flex-column' : 'sched-large overlay'}
      ref={useAwaitedContent(setElement)}
    >
      {box.width > 0 && (
        <SceneGroup {...p} className={form} style={{ fontSize: em }}>
          <Grouped
            {...{ ...p, em, isColumn }}
            width={box.width}
            compared={run && other.first.ranked}
            head={!run && <Subject {...p} />}
          />
        </SceneGroup>
      )}
    </div>
  );
}
