import { useTranslation } from 'react-i18next';
import type { PathNode } from '../../../../../protocol/requestPath.ts';
import type { Point } from '../../../../base/kit/geometry.ts';
import { lineThrough, rectBetween } from '../../../../base/kit/geometry.ts';
import { Box, Line, Note, Text } from '../../../../base/draw/shapes.tsx';
import { textWidth } from '../../../../base/kit/textWidth.ts';
import { NodeShape, NodeTitle } from '../../../../base/draw/thingShapes.tsx';
import { lookOf } from '../../../../base/draw/things.ts';
import { formatNumber } from '../../../../base/kit/formatNumber.ts';
import type { Drawing } from '../drawing.ts';
import type { Card } from '../layout.ts';
import { nodeLeft } from '../places.ts';
import type { Plan } from '../Plan.ts';
import { pointAt } from '../Plan.ts';
import type { Drawn } from './marks.tsx';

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
  return lineThrough([start, ...(upright ? corners.toReversed() : corners), ...home], 12);
}

function NodeName({ d, node, at, width }: Drawn & { node: PathNode; at: Point; width: number }) {
  const { large, upright, type } = d.plan;
  // An upright picture has room only for the mark of trouble.
  const state = node.ready ? (upright ? undefined : 'ready') : 'notReady';
  return (
    <NodeTitle node={{ ...node, state }} {...{ at, width }} size={large ? type.name : type.text} />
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
    const box = rectBetween(pointAt(plan, plan.others, from), pointAt(plan, extentOf(plan)[0], to));
    const down = upright ? box.h - 14 : (large ? 24 : 17) - (from === 1 ? 4 : 0);
    const at: Point = [box.x + 12, box.y + down];
    const width = box.w - 20;
    // The water begins above the first card, and ends below the last.
    const [left, top] = upright
      ? [box.x + 3, box.y + 14]
      : [box.x + 5, Math.max(at[1] + 10, from + plan.margins[0] - plan.cardSize[1] / 2 - 8)];
    const water = rectBetween([left, top], [box.x + box.w - 4, box.y + box.h - (upright ? 24 : 5)]);
    const [node] = nodes as readonly [PathNode];
    return (
      <NodeShape
        key={from}
        state={nodes.some((n) => n.ready || n.name === '') ? 'ready' : 'notReady'}
        rect={box}
        water={water}
      >
        {nodes.length === 1 && node.name !== '' ? (
          <NodeName {...{ d, node, at, width }} />
        ) : (
          <Text at={at} tone="ink-2" size={type.text} max={width} whole>
            {nodes.length > 1 ? t('nodes', { nodes: formatNumber(nodes.length) }) : t('outside')}
          </Text>
        )}
      </NodeShape>
    );
  });
}

/** The names of user space and kernel. In a small picture they are to the right of the packet's flag. */
function Spaces({ d: { plan, setting, traits } }: Drawn) {
  const { t } = useTranslation('path');
  const { border, large, upright, width, arch } = plan;
  const end = upright && !traits.relays ? width - 8 : arch.down - 20;
  // Upright, the packets at kube-proxy's two connections leave no room between them.
  const upper = upright && traits.relays ? arch.box.x + 26 : undefined;
  const [x, gap, size] = large ? [16, 14, plan.type.text] : [end, 10, 13];
  const look = { size, tone: 'ink-3', align: large ? 'start' : 'end' } as const;
  return (
    <>
      {setting.client.at === 'outside' ? (
        <Text at={[12, large ? 22 : 16]} tone="ink-3" size={size}>
          {t('outside')}
        </Text>
      ) : (
        <Text at={[upper ?? x, border - gap]} {...look}>
          {t('userSpace')}
        </Text>
      )}
      <Text at={[x, border + gap]} {...look}>
        {t('kernel')}
      </Text>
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
  const kernel = rectBetween([1, border], pointAt(plan, plan.kernel, extentOf(plan)[1]));
  const left = nodeLeft(d);
  const top = large ? 22 : 16;
  // A packet that passes the whole list ends beside the mode's name.
  const noteX =
    d.traits.listsRules && !d.traits.relays && own < 0
      ? ladder.first.x
      : 24 + textWidth(mode, type.title);
  return (
    <g {...lookOf('node', node.ready ? 'ready' : 'notReady')}>
      <path className="thing-frame" d={outline} />
      <Box rect={{ ...kernel, h: 20 }} round={0} fill="kernel" />
      <Box rect={kernel} round={12} fill="kernel" />
      <Line path={outline} tone="edge" width={1.5} />
      <Line path={`M${left},${border}H${kernel.w}`} tone="line-3" width={1.5} dashed />
      <NodeName d={d} node={node} at={[left + 13, top]} width={outside || !large ? 130 : 340} />
      <Spaces d={d} />
      {large && (
        <>
          <Text at={[16, 510]} tone="mode" size={type.title}>
            {mode}
          </Text>
          <Note at={[noteX, 510]} size={type.note}>
            {t(leftover ? 'leftover' : `since.${mode}`)}
          </Note>
        </>
      )}
      <OtherNodes d={d} />
    </g>
  );
}
