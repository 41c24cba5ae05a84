import { Box as Cube, Split } from 'lucide-react';
import { type ReactNode, use } from 'react';
import { shortPodName } from '../../../protocol/podName.ts';
import { podMark } from '../graph/podMark.ts';
import { workloadNamed } from '../stores/workloads.ts';
import { fitName, fitPodName, legible } from './fitText.ts';
import type { Point, Rect } from '../kit/geometry.ts';
import { LeastType } from './LeastType.ts';
import { At, Box, Chip, Disc, Sign, Text, UNTRANSLATED } from './shapes.tsx';
import { textWidth } from '../kit/textWidth.ts';
import type { DrawnContainer, DrawnNode, DrawnPod, DrawnService } from './things.ts';
import { lookOf, NODE_MARKS, podLook } from './things.ts';

// A Pod, a container, a node and a Service in SVG. All measures are multiples of `size`, that of their type.
// Within a shape, the tone `hue` is the colour of its state.

interface TitleProps {
  /** Its left edge and the middle of its height. */
  readonly at: Point;
  readonly width: number;
  readonly size: number;
}

interface ShapeProps {
  readonly rect: Rect;
  readonly size: number;
  readonly children?: ReactNode;
}

/** The width that a short name such as `web…hfk9x` needs. A narrower title leaves out its mark, and then its chip. */
const NAME_ROOM = 5.6;

/** The head of a Pod: its workload's chip, its short name and the mark of its state. */
export function PodTitle({ pod, at: [x, y], width, size }: TitleProps & { pod: DrawnPod }) {
  const [chip, mark] = [size * 1.55, size * 1.2];
  const spare = width - Math.min(NAME_ROOM * size, textWidth(pod.name, size));
  const indent = pod.workload !== '' && spare >= chip ? chip : 0;
  const condition = spare >= chip + mark ? pod.condition : undefined;
  const max = width - indent - (condition ? mark : 0);
  // A name of wide letters shrinks a little, so that the Pods of one workload are named alike.
  const fitting = Math.floor(max / textWidth(shortPodName(pod.name, pod.workload), 1));
  const least = use(LeastType);
  const fontSize = Math.min(size, Math.max(size * 0.85, least * 0.85, fitting));
  const [stem, end] = fitPodName(pod, fontSize, max);
  const type = legible(x + indent, fontSize, max / textWidth(stem + end, 1), least);
  const workload = indent > 0 && workloadNamed(pod.namespace, pod.workload);
  return (
    <>
      {workload && <Chip at={[x + size * 0.625, y]} of={workload} size={size * 1.25} />}
      <text className="draw-text" y={y} {...type} {...UNTRANSLATED}>
        {stem}
        {end !== '' && <tspan className="draw-sans">{end}</tspan>}
      </text>
      {condition && <Sign name={podMark(condition)} at={[x + width - size / 2, y]} size={size} />}
    </>
  );
}

/** The frame of a Pod. Its children place the `PodTitle`. */
export function PodShape({ pod, rect, size, children }: ShapeProps & { pod: DrawnPod }) {
  return (
    <g {...podLook(pod.condition)} fontSize={size}>
      <Box className="thing-frame" rect={rect} round={size * 0.45} />
      {children}
    </g>
  );
}

interface ContainerProps extends Omit<ShapeProps, 'children'> {
  readonly container: DrawnContainer;
  /** Its state in words. */
  readonly note: string;
}

/** A container: a cube and its name, and below them its state. */
export function ContainerShape({
  container: { name, condition },
  note,
  rect,
  size,
}: ContainerProps) {
  const line = size * 0.68;
  const max = rect.w - size * 2.6;
  return (
    <g {...lookOf('container', condition?.class)}>
      <Box className="thing-frame" rect={rect} round={3} />
      <At at={[rect.x + size * 1.2, rect.y + rect.h / 2]}>
        <Cube x={-size / 2} y={-line - size / 2} size={size} />
        <Text at={[size * 0.9, -line]} {...{ size, max }} isName>
          {name}
        </Text>
        {condition && <Sign name={podMark(condition)} at={[0, line]} size={size} />}
        <Text at={[size * 0.9, line]} size={size * 0.85} tone="hue" max={max}>
          {note}
        </Text>
      </At>
    </g>
  );
}

/** The head of a node: the mark of its state and its name. */
export function NodeTitle({ node, at: [x, y], width, size }: TitleProps & { node: DrawnNode }) {
  const indent = node.state ? size * 1.35 : 0;
  return (
    <>
      {node.state && <Sign name={NODE_MARKS[node.state]} at={[x + size / 2, y]} size={size} />}
      <Text at={[x + indent, y]} size={size} isName>
        {fitName(node.name, size, width - indent)}
      </Text>
    </>
  );
}

interface NodeProps extends Omit<ShapeProps, 'size'> {
  readonly state: DrawnNode['state'];
  /** Where its Pods are. */
  readonly water: Rect;
}

/** The tank of a node. Its children place the `NodeTitle`. */
export function NodeShape({ state, rect, water, children }: NodeProps) {
  return (
    <g {...lookOf('node', state)}>
      <Box className="thing-frame" rect={rect} round={12} />
      <Box rect={water} round={8} fill="water" />
      {children}
    </g>
  );
}

/** A Service: its name, and below it its address, which is never cut. */
export function ServiceShape({ service, rect, size }: ShapeProps & { service: DrawnService }) {
  const { name, detail } = service;
  const half = rect.h / 2;
  const [left, max] = [half, rect.w - half * 2.6];
  const line = half * 0.4;
  // A small picture enlarges its texts.
  const drawn = Math.max(size, use(LeastType));
  // Without an address, the name has the second line to itself.
  const kind = detail ? textWidth('Service ', drawn) : 0;
  return (
    <g {...lookOf('service')}>
      <Box className="thing-frame" rect={rect} round={half} />
      <At at={[rect.x + half, rect.y + half]}>
        <Disc at={[0, 0]} radius={half * 0.74} fill="hue" />
        <g transform="rotate(90)">
          <Split x={-half * 0.4} y={-half * 0.4} size={half * 0.8} color="var(--panel)" />
        </g>
        <Text at={[left, -line]} size={size} font="sans" tone="ink-2" isName>
          Service
        </Text>
        <Text at={[left + kind, detail ? -line : line]} size={size} isName>
          {fitName(name, drawn, max - kind)}
        </Text>
        {detail && (
          <Text at={[left, line]} size={size * 0.9} font="mono" tone="ink-2" max={max} whole>
            {detail}
          </Text>
        )}
      </At>
    </g>
  );
}
