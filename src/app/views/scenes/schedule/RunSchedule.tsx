import { NodeCards } from './NodeCards.tsx';
import { scoresHeight } from './ScoreRows.tsx';
import type { Show } from './Show.ts';
import type { BeatProps } from '../../../base/picture/SceneFacts.ts';

/** The size of the type, px. The smallest labels have 0.93 of it. */
const FONT = { phone: 14, page: 15.1, slide: 21.6, most: 22 };
/** The width of three cards, and the heights of a card's heading and of a refusal below it, em. */
const CARDS = { width: 50, heading: 2.8, refusal: 10 };

/** The nodes with their verdicts and scores. Two runs have the same size of type and of cells. */
export function RunSchedule({ facts, other = facts, beat, box, size }: BeatProps<Show>) {
  const height = CARDS.heading + Math.max(CARDS.refusal, scoresHeight(facts), scoresHeight(other));
  const fitting = Math.min(box.width / CARDS.width, box.height / height, FONT.most);
  const em = size === 'phone' ? FONT.phone : Math.max(FONT[size], Math.floor(fitting));
  const isLow = size !== 'phone' && box.height < height * em;
  return (
    <NodeCards
      show={facts}
      step={facts.steps[beat]!}
      width={box.width}
      compared={other.first.ranked}
      {...{ em, isLow }}
    />
  );
}
