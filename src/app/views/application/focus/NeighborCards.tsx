import { rectStyle } from '../../../base/kit/geometry.ts';
import { CARDS } from '../diagram/moves.ts';
import { CallLines } from '../overview/CallLines.tsx';
import { CardView } from '../overview/CardView.tsx';
import { BROWSER } from '../Places.ts';
import { NAME_PX } from './neighborsOf.ts';
import type { Surroundings } from './surround.ts';
import './focus.css';

interface Props {
  readonly around: Surroundings;
  /** The key of the card that is the diagram's Tab stop. */
  readonly current?: string | undefined;
  /** The browser's wire begins at a globe. */
  readonly hasGlobe: boolean;
}

/** The cards around the detailed frames, with the lines and labels of their calls. */
export function NeighborCards({
  around: { cards, lines, labels, places },
  current,
  hasGlobe,
}: Props) {
  const door = hasGlobe ? places.box(BROWSER) : undefined;
  return (
    <div className="focus-neighbors" data-frame={CARDS}>
      <CallLines lines={lines} size={NAME_PX} globe={door && [door.x + 6, door.y]} />
      {labels.map(({ text, box, isCode }) => (
        <p
          key={`${box.x} ${box.y}`}
          className={isCode ? 'ov-label mono' : 'ov-label'}
          style={rectStyle(box)}
          aria-hidden="true"
        >
          {text}
        </p>
      ))}
      {cards.map(({ key, face, box }) => (
        <CardView key={key} face={face} attention={{ current }} place={{ box, size: NAME_PX }} />
      ))}
    </div>
  );
}
