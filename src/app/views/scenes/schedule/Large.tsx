import { useState } from 'react';
import { useSize } from '../../../base/kit/useSize.ts';
import { Grouped } from './Grouped.tsx';
import { SceneGroup } from './SceneGroup.tsx';
import { scoresHeight } from './ScoreRows.tsx';
import type { ShowProps } from './Show.ts';
import { Subject } from './Tray.tsx';

/** The least size of the picture, and its height without the bodies of its cards, em. */
const LEAST = { width: 53, height: 22, frame: 8 };
/** The type must not exceed that of a presentation's caption, px. */
const FONT = { least: 12, most: 34 };

/** The scene in a box of its own. Its type has 22 px in a presentation at 1280 × 720. */
export function Large(p: ShowProps) {
  const [box, setBox] = useState<HTMLElement | null>(null);
  const { width, height } = useSize(box);
  const needed = Math.max(LEAST.height, LEAST.frame + scoresHeight(p.show));
  const fitting = Math.min(width / LEAST.width, height / needed, FONT.most);
  const fontSize = Math.max(FONT.least, Math.floor(fitting));
  return (
    <div className="sched-large" ref={setBox}>
      {width > 0 && (
        <SceneGroup {...p} className="large" style={{ fontSize }}>
          <Grouped {...p} width={width} em={fontSize} head={<Subject {...p} />} />
        </SceneGroup>
      )}
    </div>
  );
}
