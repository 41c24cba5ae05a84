import { fitName } from '../../../../base/draw/fitText.ts';
import { middleOf, type Point, rectAround, rectAt } from '../../../../base/kit/geometry.ts';
import type { Content } from '../contentOf.ts';
import type { Say } from '../sentences.ts';
import { Plan, QUIET, SMALL } from './Plan.ts';
import { addPods, addRequests } from './tallPlan.ts';
import { addPair } from './widePlan.ts';

const WIDTH = 480;
/** The height at which an image travels from the computer to the registry. */
const AXIS = 82;
const COMPUTER = rectAt(9, 2, 136, 106);
const REGISTRY = rectAt(228, 2, 248, 106);
const CLUSTER_Y = 210;
/** The height of a cached image in a node. */
const ROW = 42;

const crateAt = (x: number) => rectAround([x, AXIS], 100, 40);

function addComputer(plan: Plan, { computer }: Content, t: Say): void {
  if (!computer) return;
  const [x] = middleOf(COMPUTER);
  plan.places.computer = COMPUTER;
  plan.label(t('computer'), [x, 17], { max: COMPUTER.w - 12 });
  plan.crate(computer.crate, crateAt(x));
  const start: Point = [COMPUTER.x + COMPUTER.w + 3, AXIS];
  const end: Point = [REGISTRY.x, AXIS];
  plan.transfer('push', [start, end], 0, computer.isPushed ? computer.crate : undefined);
  plan.slots.push = rectAround([(start[0] + end[0]) / 2, AXIS - 30], 66, 34);
}

/** Returns the point at which the lines to the nodes begin. */
function addRegistry(plan: Plan, { computer, registry }: Content): Point {
  const { title, host, crate, badge } = registry;
  const box = computer ? REGISTRY : { ...REGISTRY, x: (WIDTH - REGISTRY.w) / 2 };
  const outlet: Point = [computer ? box.x + 64 : WIDTH / 2, box.y + box.h];
  plan.places.registry = box;
  plan.label(title, [box.x + 12, 19], { size: 18, align: 'start' });
  plan.label(fitName(host, SMALL, 120), [box.x + 12, 44], { ...QUIET, align: 'start' });
  plan.crate(crate, crateAt(box.x + box.w - 56));
  if (badge) plan.badges.push({ name: badge, at: outlet });
  return outlet;
}

/** Returns the cluster's bottom. */
function addCluster(plan: Plan, { nodes, footnotes }: Content, t: Say): number {
  const step = (WIDTH - 4) / nodes.length;
  const [top, cacheY] = [CLUSTER_Y + 4, CLUSTER_Y + 36];
  const waterY = cacheY + ROW * (nodes.some(({ other }) => other) ? 2 : 1) + 4;
  const caches = nodes.map((_, i) => rectAt(8 + i * step, cacheY, step - 12, waterY - cacheY - 4));
  const ends = nodes.map((group, i) => addPods(plan, group, { ...caches[i]!, y: waterY + 4 }, t));
  const end = Math.max(waterY + ROW, ...ends);
  for (const [i, group] of nodes.entries()) {
    const cache = caches[i]!;
    for (const [row, crate] of [group.cached, group.other].entries())
      if (crate) addPair(plan, crate, [middleOf(cache)[0], cacheY + (row + 0.5) * ROW]);
    const rect = rectAt(cache.x - 4, top, cache.w + 8, end + 4 - top);
    // The lines are too short for a key, and the registry's lock says as much.
    const request = group.request && { ...group.request, badge: undefined };
    const water = { ...cache, y: waterY, h: end - waterY };
    plan.nodes.push({ group: { ...group, request }, rect, cache, water });
  }
  let y = end + 8;
  for (const text of footnotes)
    y += plan.remark({ text, tone: 'ink-2' }, [WIDTH / 2, y], { max: WIDTH });
  plan.places.cluster = rectAt(0, CLUSTER_Y, WIDTH, y - CLUSTER_Y);
  return y;
}

/** Lays the picture out for half of a phone's screen, without remarks, legend, or the line of a load. */
export function shortPlan(content: Content, t: Say): Plan {
  const plan = new Plan();
  addComputer(plan, content, t);
  const outlet = addRegistry(plan, content);
  plan.size = { width: WIDTH, height: addCluster(plan, content, t) };
  addRequests(plan, outlet);
  return plan;
}
