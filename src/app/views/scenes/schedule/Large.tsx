import { useState } from 'react';
import { useSize } from '../../../base/kit/useSize.ts';
import { useFit } from '../../../base/draw/useFit.ts';
import { Grouped } from './Grouped.tsx';
import { SceneGroup } from './SceneGroup.tsx';
import { scoresHeight } from './ScoreRows.tsx';
import { needsBody, type Show, type ShowProps } from './Show.ts';
import { Subject } from './Tray.tsx';

/** The least size of the picture, and its height without the bodies of its cards, em. */
const LEAST = { width: 53, height: 22, frame: 8 };
/** The type must not exceed that of a presentation's caption, px. */
const FONT = { least: 12, most: 34 };
/** The size of the smallest labels, em. */
const SMALLEST = 0.93;

/** With the cards in a column: the least width, and the heights of the heading, of a card's frame and of its body, em. */
const COLUMN = { width: 24, heading: 6, frame: 4, passed: 9, refused: 12.5 };

/** Returns the height of the cards of all nodes, one below the other, em. */
function columnHeight(show: Show): number {
  const pictures = [show.first, show.second ?? show.first];
  const cards = pictures.map(({ nodes }) => nodes.filter((node) => needsBody(node, show)));
  const facts = cards.flat().some((node) => node.refusal) ? COLUMN.refused : COLUMN.passed;
  const card = COLUMN.frame + Math.max(facts, scoresHeight(show));
  const count = Math.max(...cards.map((nodes) => nodes.length));
  return COLUMN.heading + count * card;
}

/** The scene in a box of its own. Its type has 22 px in a presentation at 1280 × 720. */
export function Large(p: ShowProps) {
  const [box, setBox] = useState<HTMLElement | null>(null);
  const { width, height } = useSize(box);
  const needed = Math.max(LEAST.height, LEAST.frame + scoresHeight(p.show));
  const type = { smallestText: SMALLEST, scaleMax: FONT.most };
  const row = { ...type, width: LEAST.width, height: needed, isColumn: false };
  const column = { ...type, width: COLUMN.width, height: columnHeight(p.show), isColumn: true };
  const { layout, scale } = useFit(
    { width, height },
    height > width ? [column, row] : [row],
    false,
  );
  const isColumn = layout.isColumn && scale >= FONT.least;
  const fontSize = Math.max(FONT.least, Math.floor(scale));
  return (
    <div className="sched-large" ref={setBox}>
      {width > 0 && (
        <SceneGroup {...p} className="large" style={{ fontSize }}>
          <Grouped
            {...p}
            width={width}
            em={fontSize}
            isColumn={isColumn}
            head={<Subject {...p} />}
          />
        </SceneGroup>
      )}
    </div>
  );
}
