import { useTranslation } from 'react-i18next';
import type { PathNode } from '../../../../../protocol/requestPath.ts';
import { formatNumber } from '../../../../base/kit/formatNumber.ts';
import type { Drawing } from '../drawing.ts';
import type { Point } from '../geometry.ts';
import { boxBetween, lineThrough } from '../geometry.ts';
import type { Card } from '../layout.ts';
import { nodeLeft } from '../places.ts';
import type { Plan } from '../Plan.ts';
import { pointAt } from '../Plan.ts';
import { hopUs } from '../requestTime.ts';
import { fitName } from '../textWidth.ts';
import type { Drawn } from './marks.tsx';
import { Label, Sign } from './marks.tsx';

/** Returns the picture's far edges, along and across the flow. */
function extentOf({ upright, width, height }: Plan): readonly [number, number] {
  return upright ? [height - 1, width - 1] : [width - 1, height - 1];
}

/** Returns the outline of the opened node, which reaches around its own backends. */
function outlineOf(d: Drawing): string {
  const { plan } = d;
  const { kernel, border, upright } = plan;
  const [along, across] = extentOf(plan);
  const local = d.cards.findLast((c) => c.local);
  const end = local ? along : kernel;
  const step = Math.max(
    upright ? 1 : border,
    local ? plan.cards[local.place]! + plan.margins[1] : 1,
  );
  const around = [
    [end, 1],
    [end, step],
    [kernel, step],
    [kernel, across],
    [1, across],
  ] as const;
  const corners = around.map(([a, b]) => pointAt(plan, a, b));
  const left = nodeLeft(d);
  const start: Point = [left + 40, 1];
  const home: readonly Point[] = [[1, border], [left, border], [left, 1], start];
  return lineThrough([start, ...(upright ? corners.toReversed() : corners), ...home], 10);
}

function NodeName({
  d,
  node,
  at: [x, y],
  width,
}: Drawn & { node: PathNode; at: Point; width: number }) {
  const { large, type } = d.plan;
  const hasSign = large || !node.ready;
  const indent = hasSign ? 25 : 0;
  const size = large ? type.name : type.text;
  return (
    <>
      {hasSign && <Sign name={node.ready ? 'n-ready' : 'n-notready'} at={[x + 9, y]} />}
      <Label at={[x + indent, y]} look="bold" size={size}>
        {fitName(node.name, width - indent, size)}
      </Label>
    </>
  );
}

interface Frame {
  readonly nodes: readonly PathNode[];
  readonly from: number;
  to: number;
}

/** Returns the frames around the cards on other nodes; neighbours on one node share a frame. */
function framesOf({ cards, setting, plan }: Drawing): readonly Frame[] {
  const frames: Frame[] = [];
  const nodesOf = ({ members }: Card): readonly PathNode[] => {
    const all = members.map((i) => setting.backends[i]!.node);
    return [...new Map(all.map((n) => [n.name, n])).values()];
  };
  for (const card of cards.filter((c) => !c.local)) {
    const nodes = nodesOf(card);
    const last = frames.at(-1);
    const middle = plan.cards[card.place]!;
    const to = middle + plan.margins[1];
    const isSame = [...(last?.nodes ?? []), ...nodes].every((n) => n.name === nodes[0]!.name);
    if (last && isSame) last.to = to;
    else frames.push({ nodes, from: Math.max(1, middle - plan.margins[0]), to });
  }
  return frames;
}

function OtherNodes({ d }: Drawn) {
  const { t } = useTranslation('path');
  const { plan } = d;
  const { large, upright, type } = plan;
  return framesOf(d).map(({ nodes, from, to }) => {
    const box = boxBetween(pointAt(plan, plan.others, from), pointAt(plan, extentOf(plan)[0], to));
    const down = upright ? box.height - 14 : (large ? 24 : 17) - (from === 1 ? 4 : 0);
    const at: Point = [box.x + 12, box.y + down];
    const width = large ? 116 : box.width - 20;
    const [node] = nodes as readonly [PathNode];
    return (
      <g key={from}>
        <rect className="machine" {...box} rx={10} />
        {nodes.length === 1 && node.name !== '' ? (
          <NodeName {...{ d, node, at, width }} />
        ) : (
          <Label at={at} look="bold soft" size={type.text} max={width}>
            {nodes.length > 1 ? t('nodes', { nodes: formatNumber(nodes.length) }) : t('outside')}
          </Label>
        )}
        {large && (
          <Label at={[box.x + box.width - 11, at[1]]} look="end faint" size={type.text}>
            {`+${formatNumber(hopUs(d.later))} µs`}
          </Label>
        )}
      </g>
    );
  });
}

/** The names of user space and kernel. In a small picture they are to the right of the packet's flag. */
function Spaces({ d: { plan, setting, traits } }: Drawn) {
  const { t } = useTranslation('path');
  const { border, large, upright, width, arch } = plan;
  const end = upright && !traits.relays ? width - 8 : arch.down - 8;
  const [x, gap, size] = large ? [16, 14, 16] : [end, 10, 13];
  const look = `bold faint ${large ? '' : 'end'}`;
  return (
    <>
      {setting.client.at === 'outside' ? (
        <Label at={[12, large ? 22 : 16]} look="bold faint" size={size}>
          {t('outside')}
        </Label>
      ) : (
        <Label at={[x, border - gap]} {...{ look, size }}>
          {t('userSpace')}
        </Label>
      )}
      <Label at={[x, border + gap]} {...{ look, size }}>
        {t('kernel')}
      </Label>
    </>
  );
}

/** The opened node with its user space and kernel, and the other nodes. */
export function Machines({ d }: Drawn) {
  const { t } = useTranslation('path');
  const { node, client, mode, leftover, own } = d.setting;
  const { plan } = d;
  const { border, large, type, ladder } = plan;
  const outside = client.at === 'outside';
  const outline = outlineOf(d);
  const kernel = boxBetween([1, border], pointAt(plan, plan.kernel, extentOf(plan)[1]));
  const left = nodeLeft(d);
  const top = large ? 22 : 16;
  // A packet that passes the whole list ends beside the mode's name.
  const noteAt =
    d.traits.listsRules && !d.traits.relays && own < 0 ? { x: ladder.first.x } : { dx: 8 };
  return (
    <>
      <path className="machine" d={outline} />
      <rect className="kernel" {...kernel} height={20} />
      <rect className="kernel" {...kernel} rx={10} />
      <path className="edge" d={outline} />
      <path className="edge dashed" d={`M${left},${border}H${kernel.width}`} />
      <NodeName d={d} node={node} at={[left + 13, top]} width={outside || !large ? 130 : 340} />
      <Spaces d={d} />
      {large && (
        <text x={16} y={510}>
          <tspan className="heavy hue" fontSize={type.title}>
            {mode}
          </tspan>
          <tspan className="soft" {...noteAt} fontSize={type.note}>
            {t(leftover ? 'leftover' : `since.${mode}`)}
          </tspan>
        </text>
      )}
      <OtherNodes d={d} />
    </>
  );
}
