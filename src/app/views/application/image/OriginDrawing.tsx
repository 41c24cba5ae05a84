import { Box, Sign, Text } from '../../../base/draw/shapes.tsx';
import { NodeShape, NodeTitle, PodShape } from '../../../base/draw/thingShapes.tsx';
import { podMark } from '../../../base/graph/podMark.ts';
import { rectAround, rectAt } from '../../../base/kit/geometry.ts';
import { textWidth } from '../../../base/kit/textWidth.ts';
import { type Label, type Plan, SMALL, type Way } from './layout/Plan.ts';
import { BadgeShape, CrateShape, LaptopShape, TagShape, WayShape } from './originShapes.tsx';

/** Where lines share a stretch, the later kind is on top. */
const LAYERS: readonly Way['look'][] = ['unused', 'asked', 'carried', 'moved'];
const TOOLTIP_NAMES_MAX = 10;

function Names({ names }: { names: readonly string[] }) {
  const more = names.length > TOOLTIP_NAMES_MAX ? ['…'] : [];
  return <title>{[...names.slice(0, TOOLTIP_NAMES_MAX), ...more].join('\n')}</title>;
}

function Tank({ group, rect, cache, water, title }: Plan['nodes'][number]) {
  const state = group.isReady ? 'ready' : 'notReady';
  const { x, y, w: width, h } = title ?? rectAt(cache.x + 4, rect.y, cache.w - 4, 36);
  const size = textWidth(group.title, 20) + 27 < width ? 20 : SMALL;
  return (
    <NodeShape {...{ state, rect, water }}>
      <Names names={group.names} />
      <NodeTitle node={{ name: group.title, state }} at={[x, y + h / 2]} {...{ width, size }} />
      <Box rect={cache} round={8} fill="sunken" />
    </NodeShape>
  );
}

function Pod({ group: { names, condition }, rect, mark }: Plan['pods'][number]) {
  return (
    <PodShape
      pod={{ name: names[0]!, namespace: '', workload: '', condition }}
      rect={rect}
      size={SMALL}
    >
      <Names names={names} />
      <Sign name={podMark(condition)} at={mark} size={20} />
    </PodShape>
  );
}

function Words({ text, isOnLine, ...type }: Label) {
  const gap = rectAround(type.at, textWidth(text, type.size), type.size + 5);
  return (
    <>
      {isOnLine && <Box rect={gap} round={0} fill="canvas" />}
      <Text {...type}>{text}</Text>
    </>
  );
}

/** Draws a plan. Screen readers get `OriginList` instead. */
export function OriginDrawing({ plan }: { readonly plan: Plan }) {
  const { computer, registry, cluster } = plan.places;
  const ways = LAYERS.flatMap((layer) => plan.ways.filter(({ look }) => look === layer));
  return (
    <svg className="origin-drawing" {...plan.size} aria-hidden>
      {cluster && <Box rect={cluster} round={16} fill="ok 8 canvas" />}
      {computer && <LaptopShape rect={computer} />}
      {registry && <Box rect={registry} round={14} fill="panel" tone="line-3" />}
      {plan.nodes.map((node) => (
        <Tank key={node.group.names[0]} {...node} />
      ))}
      {plan.pods.map((pod) => (
        <Pod key={pod.group.names[0]} {...pod} />
      ))}
      <g pointerEvents="none">
        {plan.crates.map((each) => (
          <CrateShape key={`${each.rect.x} ${each.rect.y}`} {...each} />
        ))}
        {plan.tags.map((tag) => (
          <TagShape key={`${tag.rect.x} ${tag.rect.y}`} {...tag} />
        ))}
        {ways.map((way) => (
          <WayShape key={way.id} {...way} />
        ))}
        {plan.badges.map((badge) => (
          <BadgeShape key={badge.at.join()} {...badge} />
        ))}
        {plan.labels.map((label) => (
          <Words key={label.at.join()} {...label} />
        ))}
      </g>
    </svg>
  );
}
