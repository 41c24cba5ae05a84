import { Equal } from 'lucide-react';
import type { Point } from '../../../base/kit/geometry.ts';
import { rectStyle } from '../../../base/kit/geometry.ts';
import type { Board, Card } from './Board.ts';
import { TRAY_EM, variables } from './Board.ts';
import { Flights } from './Flights.tsx';
import type { NodeProps } from './NodeBody.tsx';
import { NodeBody, NodeRings, NodeScore, nodeState } from './NodeBody.tsx';
import type { NodeResult } from './Picture.ts';
import type { Show, ShowProps } from './Show.ts';
import { pictureAt } from './Show.ts';
import { Stamp } from './Stamp.tsx';
import { Slot, Tray } from './Tray.tsx';

/** The distance of the slot's middle from the tray's left end, em. */
const SLOT_EM = TRAY_EM.width - TRAY_EM.padding - TRAY_EM.slot / 2;
/** The width from which a body has room for the plugins' names, em. */
const PLUGIN_NAMES_EM = 14;

/** Whether a node is drawn in full. A control-plane node that is only ruled out gets a stamp. */
export function needsBody(node: NodeResult, { fixes }: Show): boolean {
  const involved = node.victims.length > 0 || fixes.some((f) => f.node === node.name);
  return !node.controlPlane || node.verdict === 'fits' || involved;
}

interface NodeOnBoardProps extends NodeProps {
  readonly card: Card;
  readonly order: number;
  readonly labels: 'words' | 'both';
}

/** Returns the clip path of a card without its ports. */
function aroundPorts({ box, ports }: Card): string {
  const holes = ports.map(({ x, w }) => `M${x - box.x} -4h${w}v12h${-w}z`);
  return `path(evenodd, 'M-4 -4H${box.w + 4}V${box.h + 4}H-4z${holes.join('')}')`;
}

function NodeOnBoard({ card, order, labels, ...p }: NodeOnBoardProps) {
  const { box, body } = card;
  const { node, step, show } = p;
  const inner = { ...body, x: body.x - box.x, y: body.y - box.y };
  return (
    <div
      className="sched-node"
      style={{ ...rectStyle(box), ...variables({ order }) }}
      {...nodeState(p)}
    >
      {needsBody(node, show) ? (
        <>
          <div className="sched-rings" style={{ clipPath: aroundPorts(card) }}>
            <NodeRings {...p} among={pictureAt(p).tied} />
          </div>
          <div className="sched-score" style={rectStyle({ ...inner, y: 0, h: inner.y })}>
            <NodeScore {...p} />
          </div>
          <div className="sched-body" style={rectStyle(inner)}>
            <NodeBody {...p} labels={labels} />
          </div>
        </>
      ) : (
        <div className="sched-corner" aria-hidden="true">
          {node.refusal && <Stamp refusal={node.refusal} detailed={step === 'filter'} />}
        </div>
      )}
    </div>
  );
}

/** An equals sign between neighbours that are tied. */
function Ties({ board, ...p }: ShowProps & { board: Board }) {
  const cards = pictureAt(p).tied.flatMap((name) => board.cards.get(name) ?? []);
  return cards.slice(1).map(({ box, body }, i) => {
    const left = cards[i]!.box;
    const gap = box.x - left.x - left.w;
    if (left.y !== box.y || gap > box.w / 2) return null;
    const style = { left: box.x - gap / 2, top: body.y - 1.3 * board.em };
    return (
      <i key={box.x} className="sched-equal" style={style}>
        <Equal />
      </i>
    );
  });
}

/** Draws a step on the cards of a board. With `tray` the stages are shown beside the Pod. */
export function OnBoard({ board, tray, ...p }: ShowProps & { board: Board; tray: boolean }) {
  const { em, junction, cards, width, freeFrom = 0 } = board;
  const { nodes } = pictureAt(p);
  const left = Math.max(
    em,
    Math.min(Math.max(freeFrom + em / 2, junction[0] - SLOT_EM * em), width - TRAY_EM.width * em),
  );
  const from: Point = tray ? [left + SLOT_EM * em, junction[1]] : junction;
  const labelsOf = ({ body }: Card) => (tray && body.w > PLUGIN_NAMES_EM * em ? 'both' : 'words');
  return (
    <>
      {p.step !== 'rest' &&
        nodes.map((node, order) => {
          const card = cards.get(node.name);
          if (!card) return null;
          const labels = labelsOf(card);
          return <NodeOnBoard key={node.name} {...{ ...p, node, card, order, labels }} />;
        })}
      {(p.step === 'choose' || p.step === 'bind') && <Ties board={board} {...p} />}
      <Flights {...p} board={board} from={from} />
      {tray ? (
        <Tray {...p} closable style={{ left, top: junction[1] }} />
      ) : (
        <div className="sched-at" style={{ left: from[0], top: from[1] }}>
          <Slot {...p} />
        </div>
      )}
    </>
  );
}
