import { use } from 'react';
import { PicturePlace, useFit } from '../../../base/draw/useFit.ts';
import { NodeCards } from './NodeCards.tsx';
import { scoresHeight } from './ScoreRows.tsx';
import type { Show } from './Show.ts';
import type { BeatProps } from '../../../base/picture/SceneFacts.ts';

/** The size of the type, px, and that of the smallest labels, em. */
const FONT = { least: 14, most: 22, smallestText: 0.93 };
/** The width of three cards, and the heights of a card's heading and of a refusal below it, em. */
const CARDS = { width: 50, heading: 2.8, refusal: 10 };

/** The nodes with their verdicts and scores. Two runs have the same size of type and of cells. */
export function RunSchedule({ facts, other = facts, beat, box }: BeatProps<Show>) {
  const { least, most, smallestText } = FONT;
  const height = CARDS.heading + Math.max(CARDS.refusal, scoresHeight(facts), scoresHeight(other));
  const scaleMax = Math.max(least, use(PicturePlace).leastText / smallestText);
  const { layout, scale } = useFit(box, [
    { width: CARDS.width, height, smallestText, scaleMax: Math.max(most, scaleMax) },
    { width: 0, height, smallestText, scaleMax },
    { width: 0, height: 0, smallestText, scaleMax },
  ]);
  const cards = { width: box.width, em: scale, isLow: layout.height === 0 };
  return (
    <NodeCards show={facts} step={facts.steps[beat]!} compared={other.first.ranked} {...cards} />
  );
}
