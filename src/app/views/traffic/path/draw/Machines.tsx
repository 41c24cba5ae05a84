import { useTranslation } from 'react-i18next';
import type { PathNode } from '../../../../../protocol/requestPath.ts';
import { formatNumber } from '../../../../base/kit/formatNumber.ts';
import type { Drawing } from '../drawing.ts';
import type { Point } from '../geometry.ts';
import { BORDER, CARDS, KERNEL_RIGHT, lineThrough } from '../geometry.ts';
import type { Card } from '../layout.ts';
import { memoByValue } from '../memoByValue.ts';
import { nodeRight, policyBox } from '../places.ts';
import { fitName, textWidth } from '../textWidth.ts';
import type { Drawn } from './marks.tsx';
import { Label, Sign } from './marks.tsx';

const [LEFT, TOP, RIGHT, BOTTOM] = [16, 8, 1228, 518];
/** The left edge of the user space beside a client from outside, and of the other nodes. */
const INSIDE = 384;
const OTHERS = 990;

function outlineOf(d: Drawing): string {
  const right = nodeRight(d);
  const step = Math.max(BORDER, (d.cards.findLast((c) => c.local)?.y ?? 0) + 60);
  const left = d.setting.client.at === 'outside' ? INSIDE : LEFT;
  const corners: readonly Point[] = [
    [600, TOP],
    [right, TOP],
    [right, step],
    [KERNEL_RIGHT, step],
    [KERNEL_RIGHT, BOTTOM],
    [LEFT, BOTTOM],
    [LEFT, BORDER],
    [left, BORDER],
    [left, TOP],
    [600, TOP],
  ];
  return lineThrough(corners, 10);
}

function NodeName({ node, at: [x, y], width }: { node: PathNode; at: Point; width: number }) {
  const ipWidth = textWidth(node.ip, 14, true) + 12;
  const hasIp = textWidth(node.name) + ipWidth <= width - 26;
  const name = fitName(node.name, width - 26);
  return (
    <>
      <Sign name={node.ready ? 'n-ready' : 'n-notready'} at={[x + 9, y]} />
      <Label at={[x + 26, y]} look="bold">
        {name}
      </Label>
      {hasIp && (
        <Label at={[x + 38 + textWidth(name), y + 1]} look="code faint" size={14}>
          {node.ip}
        </Label>
      )}
    </>
  );
}

interface Frame {
  readonly nodes: readonly PathNode[];
  readonly top: number;
  bottom: number;
}

/** Returns the frames around the cards on other nodes; neighbours on one node share a frame. */
function framesOf({ cards, setting }: Drawing): readonly Frame[] {
  const frames: Frame[] = [];
  const nodesOf = ({ members }: Card): readonly PathNode[] => {
    const all = members.map((i) => setting.backends[i]!.node);
    return [...new Map(all.map((n) => [n.name, n])).values()];
  };
  for (const card of cards.filter((c) => !c.local)) {
    const nodes = nodesOf(card);
    const last = frames.at(-1);
    const isSame = [...(last?.nodes ?? []), ...nodes].every((n) => n.name === nodes[0]!.name);
    if (last && isSame) last.bottom = card.y + 60;
    else frames.push({ nodes, top: Math.max(TOP, card.y - 100), bottom: card.y + 60 });
  }
  return frames;
}

function OtherNodes({ d }: Drawn) {
  const { t } = useTranslation('path');
  return framesOf(d).map(({ nodes, top, bottom }) => {
    const at: Point = [OTHERS + 14, top === TOP ? 27 : top + 24];
    const [node] = nodes as readonly [PathNode];
    return (
      <g key={top}>
        <rect
          className="machine"
          x={OTHERS}
          y={top}
          width={RIGHT - OTHERS}
          height={bottom - top}
          rx={10}
        />
        {nodes.length === 1 && node.name !== '' ? (
          <NodeName node={node} at={at} width={212} />
        ) : (
          <Label at={at} look="bold soft">
            {nodes.length > 1 ? t('nodes', { nodes: formatNumber(nodes.length) }) : t('outside')}
          </Label>
        )}
      </g>
    );
  });
}

function AllMachines({ d }: Drawn) {
  const { t } = useTranslation('path');
  const { node, client, mode } = d.setting;
  const outside = client.at === 'outside';
  const outline = outlineOf(d);
  const corner = outside ? 10 : 0;
  const nameWidth = outside ? (policyBox(d)?.x ?? 800) - 556 : 380;
  const crosses = d.cards.some((c) => !c.local) && !d.cards.some((c) => c.local && c.y > CARDS[0]);
  return (
    <>
      <path className="machine" d={outline} />
      <path
        className="kernel"
        d={`M${LEFT + corner},${BORDER}H${KERNEL_RIGHT}V${BOTTOM - 10}q0,10 -10,10H${LEFT + 10}q-10,0 -10,-10V${BORDER + corner}q0,-${corner} ${corner},-${corner}z`}
      />
      <path className="edge" d={outline} />
      <path className="edge dashed" d={`M${outside ? INSIDE : LEFT},${BORDER}H${KERNEL_RIGHT}`} />
      <NodeName node={node} at={[outside ? 398 : 32, 29]} width={nameWidth} />
      {outside && (
        <Label at={[32, 30]} look="bold faint">
          {t('outside')}
        </Label>
      )}
      {!(outside && mode === 'userspace') && (
        <Label at={outside ? [846, 142] : [32, 142]} look={`bold faint ${outside ? 'end' : ''}`}>
          {t('userSpace')}
        </Label>
      )}
      <Label at={[32, 180]} look="bold faint">
        {t('kernel')}
      </Label>
      <Label at={[32, 476]} look="heavy hue" size={28}>
        {mode}
      </Label>
      <Label at={[32, 502]} look="soft" size={14}>
        {t(d.setting.leftover ? 'leftover' : `since.${mode}`)}
      </Label>
      <OtherNodes d={d} />
      {crosses &&
        ['Pod', t('network')].map((word, i) => (
          <Label key={word} at={[961, 356 + 16 * i]} look="centre faint" size={13}>
            {word}
          </Label>
        ))}
    </>
  );
}

/** The opened node with its user space and kernel, and the other nodes. */
export const Machines = memoByValue(AllMachines, ({ d }) => [d.setting, d.cards]);
