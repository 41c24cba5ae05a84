import { fitName } from '../../../../base/draw/fitText.ts';
import { middleOf, type Point, rectAround, rectAt } from '../../../../base/kit/geometry.ts';
import type { Content, NodeGroup } from '../contentOf.ts';
import type { Say } from '../sentences.ts';
import { Plan, QUIET, SMALL } from './Plan.ts';
import { addPair, addPod } from './widePlan.ts';

const WIDTH = 1030;
/** The height at which an image travels from the computer to the registry. */
const AXIS = 112;
const COMPUTER = rectAt(9, 18, 146, 124);
const REGISTRY = rectAt(246, 2, 146, 146);
/** The image's name is below the registry, because the band has no head. */
const NAME = { y: 162, width: 180 };
const CLUSTER_X = 538;
const CACHE_X = CLUSTER_X + 202;
const WATER = { x: CACHE_X + 80, w: 199 };
const HEADINGS_H = 28;
/** The height of a row in a node, which holds one Pod and one cached image. */
const ROW = 60;

const crateAt = (x: number) => rectAround([x, AXIS], 108, 44);

/** Returns the node's height. */
function addNode(plan: Plan, group: NodeGroup, top: number, t: Say): number {
  const { pods, cached, other, omitted } = group;
  const rows = Math.max(pods.length, other ? 2 : 1);
  const rect = rectAt(
    CLUSTER_X + 6,
    top,
    WIDTH - CLUSTER_X - 12,
    rows * ROW + (omitted > 0 ? 28 : 6),
  );
  const cache = rectAt(CACHE_X - 76, top + 2, 152, rect.h - 4);
  const water = { ...cache, ...WATER };
  plan.nodes.push({ group, rect, cache, water, title: { ...rect, x: rect.x + 8, w: 110 } });
  for (const [i, crate] of [cached, other].entries())
    if (crate) addPair(plan, crate, [CACHE_X, cache.y + (i + 0.5) * ROW]);
  for (const [i, each] of pods.entries())
    addPod(
      plan,
      each,
      water,
      water.y + (i + 1) * ROW - (each.crate && each.condition.class === 'good' ? 5 : 1),
    );
  if (omitted > 0)
    plan.label(t('morePods', { n: omitted }), [middleOf(water)[0], water.y + water.h - 11], QUIET);
  return rect.h;
}

function addRequest(plan: Plan, { group, rect }: Plan['nodes'][number]): void {
  if (!group.request) return;
  const { look, words, tone, badge } = group.request;
  const [edge, y] = [REGISTRY.x + REGISTRY.w, middleOf(rect)[1]];
  const fork = edge + 26;
  const middle = (fork + CLUSTER_X) / 2 + 2;
  const end: Point = [rect.x, y];
  const tips = { carried: [end, 0], asked: [[fork + 8, y], 180] } as const;
  plan.ways.push({
    id: `pull/${group.names[0]}`,
    points: [[edge, AXIS], [fork, AXIS], [fork, y], end],
    look,
    tip: look === 'unused' ? undefined : tips[look],
    cargo: look === 'carried' ? group.cached : undefined,
  });
  if (badge) plan.badges.push({ name: badge, at: [middle, y] });
  for (const [i, word] of words.entries())
    plan.label(word, [middle, y + (2 * i - 1) * (badge ? 28 : 17)], { tone, size: 17, max: 112 });
}

/** Returns the cluster's bottom. */
function addCluster(plan: Plan, { nodes, footnotes }: Content, t: Say): number {
  // A single node is level with the registry's crate.
  const top = nodes.length > 1 ? 0 : AXIS - HEADINGS_H - ROW / 2 - 3;
  plan.label(t('cache.heading'), [CACHE_X, top + 15], { size: 18 });
  plan.label(t('pods'), [WATER.x + WATER.w / 2, top + 15], { size: 18 });
  let y = top + HEADINGS_H;
  // The words around a badge are higher than a row.
  for (const group of nodes) y += addNode(plan, group, y, t) + (group.request?.badge ? 12 : 3);
  for (const node of plan.nodes) addRequest(plan, node);
  for (const text of footnotes)
    y += plan.remark({ text, tone: 'ink-2' }, [(CLUSTER_X + WIDTH) / 2, y], { max: 400 });
  plan.places.cluster = rectAt(CLUSTER_X, top, WIDTH - CLUSTER_X, y - top);
  return y;
}

/** Returns the picture's bottom. */
function addComputer(plan: Plan, { computer }: Content, bottom: number, t: Say): number {
  if (!computer) return bottom;
  const { crate, isPushed, isLoaded, hasLoadLine } = computer;
  const [x] = middleOf(COMPUTER);
  plan.places.computer = COMPUTER;
  plan.label(t('computer'), [x, COMPUTER.y + 22], { size: 18, max: COMPUTER.w - 12 });
  plan.crate(crate, crateAt(x));
  const [start, end] = [COMPUTER.x + COMPUTER.w, REGISTRY.x];
  plan.transfer(
    'push',
    [
      [start + 3, AXIS],
      [end + 16, AXIS],
    ],
    0,
    isPushed ? crate : undefined,
  );
  plan.slots.push = rectAround([(start + end) / 2, AXIS], 66, 34);
  if (!hasLoadLine) return bottom;
  const y = bottom + 18;
  const points: Point[] = [
    [x, COMPUTER.y + COMPUTER.h + 14],
    [x, y],
    [CACHE_X, y],
    [CACHE_X, bottom - 8],
  ];
  plan.transfer('load', points, -90, isLoaded ? crate : undefined);
  plan.slots.load = rectAround([(start + end) / 2, y], 66, 34);
  return y + 18;
}

/** Lays the picture out as a band without its head, remarks and legend, so that two fit above each other. */
export function lowPlan(content: Content, t: Say): Plan {
  const plan = new Plan();
  const { title, host, name, crate, badge } = content.registry;
  const [x] = middleOf(REGISTRY);
  plan.places.registry = REGISTRY;
  plan.label(title, [x, 21], { size: 18, max: REGISTRY.w - 10 });
  plan.label(fitName(host, SMALL, REGISTRY.w - 10), [x, 44], { ...QUIET, max: REGISTRY.w - 10 });
  plan.crate(crate, crateAt(x));
  plan.label(fitName(name, 20, NAME.width), [x, NAME.y], { size: 18, max: NAME.width });
  if (badge) plan.badges.push({ name: badge, at: [REGISTRY.x + REGISTRY.w, AXIS] });
  const bottom = Math.max(addCluster(plan, content, t), NAME.y + 14);
  plan.size = { width: WIDTH, height: addComputer(plan, content, bottom, t) };
  return plan;
}
