import { rectStyle } from '../../../base/kit/geometry.ts';
import { pxProperties } from '../../../base/kit/pxProperties.ts';
import type { Board, Card } from './Board.ts';
import { TRAY_EM } from './Board.ts';
import { Candidate } from './Candidate.tsx';
import { Flights } from './Flights.tsx';
import type { Measures } from './Requested.tsx';
import type { NodeProps, ShowProps } from './Show.ts';
import { isFiltering, needsBody, pictureAt } from './Show.ts';
import { Stamp } from './Stamp.tsx';
import { Tray } from './Tray.tsx';

/** The distance of the slot's middle from the tray's left end, em. */
const SLOT_EM = TRAY_EM.width - TRAY_EM.padding - TRAY_EM.slot / 2;
/** On a slimmer card, a stamp with details would cover the node's name. */
const DETAILED_EM = 17;

/** Returns the clip path of a card without its ports. */
function aroundPorts({ box, ports }: Card): string {
  const holes = ports.map(({ x, y, w, h }) => `M${x - box.x} -4h${w}V${y + h - box.y}h${-w}z`);
  return `path(evenodd, 'M-4 -4H${box.w + 4}V${box.h + 4}H-4z${holes.join('')}')`;
}

function NodeOnBoard({
  card,
  order,
  ...p
}: NodeProps & { card: Card; order: number; measures: Measures }) {
  const { name, refusal } = p.node;
  // Only the filters go from node to node. Later, a card that waits for its turn would look empty.
  const style = { ...rectStyle(card.box), '--order': isFiltering(p.step) ? order : 0 };
  if (needsBody(p.node, p.show))
    return <Candidate {...p} style={{ ...style, clipPath: aroundPorts(card) }} />;
  return (
    <div className="sched-corner" style={style} data-node={name} aria-hidden="true">
      {refusal && (
        <Stamp
          refusal={refusal}
          detailed={p.step === 'filter' && card.box.w >= DETAILED_EM * p.measures.em}
        />
      )}
    </div>
  );
}

/** Draws a step on the cards of the map. */
export function OnBoard({ board, ...p }: ShowProps & { board: Board }) {
  const { em, junction, cards, width, freeFrom, freeTo } = board;
  const { nodes, ranked } = pictureAt(p);
  const left = Math.max(
    em,
    Math.min(
      Math.max(freeFrom + em / 2, junction[0] - SLOT_EM * em),
      freeTo - (TRAY_EM.width + 0.5) * em,
    ),
  );
  const widthOf = (name: string): number => cards.get(name)?.body.w ?? width;
  const narrowest = Math.min(width, ...ranked.map(({ name }) => widthOf(name)));
  return (
    <div style={pxProperties({ narrowest })}>
      {p.step !== 'rest' &&
        nodes.map((node, order) => {
          const card = cards.get(node.name);
          return (
            card && (
              <NodeOnBoard
                key={node.name}
                {...{ ...p, node, card, order }}
                measures={{ em, widthOf }}
              />
            )
          );
        })}
      <Flights {...p} board={board} from={[left + SLOT_EM * em, junction[1]]} />
      <Tray {...p} style={{ left, top: junction[1] }} />
    </div>
  );
}
