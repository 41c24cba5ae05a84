import { fitName, wrapText } from '../../../../base/draw/fitText.ts';
import { type Point, type Rect, rectAround, rectAt } from '../../../../base/kit/geometry.ts';
import type { Content, NodeGroup, PodGroup } from '../contentOf.ts';
import type { Say } from '../sentences.ts';
import { Plan, podTones, QUIET, SMALL, timesOf } from './Plan.ts';

const CRATE = { w: 100, h: 44 };
/** The height of a crate with its label. */
const SHELF = 84;
const LINE = 20;
/** The height of a control for a finger. */
const TOUCH = 44;

const bottomOf = ({ y, h }: Rect): number => y + h;

/** Returns the place of a crate at the right end of the computer or the registry. */
const crateIn = (box: Rect, y: number): Rect =>
  rectAt(box.x + box.w - CRATE.w - 14, y, CRATE.w, CRATE.h);

/** Returns the top of what follows. */
function addComputer(plan: Plan, { computer }: Content, box: Rect, t: Say): number {
  if (!computer) return box.y;
  const { crate, remark, isPushed, hasLoggedIn, isDescribedHere } = computer;
  const left = box.x + 14;
  plan.label(t('computer'), [left, box.y + 22], { size: 18, align: 'start' });
  plan.slots.build = rectAt(left, box.y + 40, 132, TOUCH);
  const place = crateIn(box, box.y + 40);
  plan.crate(crate, place);
  if (isDescribedHere) plan.slots.describe = place;
  const h = 94 + plan.remark(remark, [left, box.y + 88], { align: 'start', max: box.w - 28 });
  plan.places.computer = { ...box, h };
  const [x, y] = [plan.size.width / 2, box.y + h + 12];
  const end: Point = [x, y + 52];
  plan.transfer('push', [[x, y + 2], end], 90, isPushed ? crate : undefined);
  plan.slots.push = rectAround([x - 48, y + 26], 66, TOUCH);
  plan.remark(computer.obstacle, [x - 132, y + 5], { ...QUIET, max: 92 });
  if (hasLoggedIn) {
    plan.badges.push({ name: 'key', at: [x + 32, y + 26] });
    plan.remark({ text: 'docker login', tone: 'ok' }, [x + 84, y + 5], { max: 60 });
  }
  return y + 54;
}

function addRegistry(plan: Plan, { registry }: Content, box: Rect, t: Say): void {
  const { title, host, crate, other, badge, remark } = registry;
  const left = box.x + 14;
  const top = box.y + (other ? 20 : 36);
  const room = box.w - 32 - (other ? 0 : CRATE.w);
  plan.label(title, [left, top], { size: 18, align: 'start', max: room });
  plan.label(fitName(host, SMALL, room), [left, top + 22], { ...QUIET, align: 'start' });
  const place = crateIn(box, box.y + (other ? 92 : 40));
  plan.slots.describe ??= place;
  const tag = plan.crate(crate, place);
  const former = other && plan.crate(other, { ...place, x: left });
  const style = { align: 'start', max: box.w - 28 } as const;
  let y = bottomOf(place) + 5;
  if (other?.isTagGone && former && tag) {
    const end: Point = [tag.x - 12, tag.y + 10];
    const start: Point = [former.x + former.w + 8, end[1]];
    plan.ways.push({ id: 'moved', points: [start, end], look: 'moved', tip: [end, 0] });
    y += plan.remark({ text: t('remark.moved'), tone: 'wait' }, [left, y], style);
  }
  y += plan.remark(remark, [left, y], style) + (badge ? 16 : 6);
  plan.places.registry = { ...box, h: y - box.y };
  if (badge) plan.badges.push({ name: badge, at: [plan.size.width / 2, y + 6] });
}

/** Breaks a status such as `ImagePullBackOff` before its capitals. */
function statusLines(status: string, max: number): readonly string[] {
  const words = status.replaceAll(/([a-z:])(?!Off)([A-Z])/g, '$1 $2');
  return wrapText(words, SMALL, max).map((line) => line.replaceAll(' ', ''));
}

/** Returns the Pod's height. */
function addPod(plan: Plan, group: PodGroup, [x, top]: Point, width: number): number {
  const { crate, age, retry, condition } = group;
  const tones = podTones(group);
  const max = width - 4;
  const status = crate && condition.class === 'good' ? [] : statusLines(condition.status, max);
  const lines = [
    ...wrapText(`${age} ${timesOf(group)}`, SMALL, max).map((text) => ({ text, tone: tones.age })),
    ...[...status, ...wrapText(retry, SMALL, max)].map((text) => ({ text, tone: tones.status })),
  ];
  const rect = rectAt(x - width / 2, top, width, 38 + lines.length * LINE);
  plan.pods.push({ group, rect, mark: [crate ? x + 35 : x, top + 19] });
  if (crate) plan.crate(crate, rectAround([x - 13, top + 19], 64, 28));
  for (const [i, { text, tone }] of lines.entries())
    plan.label(text, [x, top + 44 + i * LINE], { tone, max });
  return rect.h;
}

/** Stacks a node's Pods from the top of a column. Returns their bottom. */
export function addPods(plan: Plan, group: NodeGroup, column: Rect, t: Say): number {
  const x = column.x + column.w / 2;
  let { y } = column;
  for (const pods of group.pods) y += addPod(plan, pods, [x, y], column.w - 4) + 4;
  if (group.omitted === 0) return y;
  plan.label(t('morePods', { n: group.omitted }), [x, y + LINE / 2], QUIET);
  return y + LINE + 4;
}

/** Fills a node's cache, and the water below it. Returns the bottom of its Pods. */
function fillNode(plan: Plan, group: NodeGroup, cache: Rect, t: Say): number {
  const x = cache.x + cache.w / 2;
  plan.label(t('cache'), [x, cache.y + 13], QUIET);
  for (const [i, crate] of [group.cached, group.other].entries())
    if (crate) plan.crate(crate, rectAround([x, cache.y + 82 + i * SHELF], 96, CRATE.h));
  plan.label(t('pods'), [x, bottomOf(cache) + 18], QUIET);
  return addPods(plan, group, { ...cache, y: bottomOf(cache) + 32 }, t);
}

function addCluster(plan: Plan, { nodes, footnotes }: Content, top: number, t: Say): void {
  const { width } = plan.size;
  const step = (width - 4) / nodes.length;
  const height = 26 + SHELF * (nodes.some(({ other }) => other) ? 2 : 1);
  const caches = nodes.map((_, i) => rectAt(8 + i * step, top + 40, step - 12, height));
  const end = Math.max(top, ...nodes.map((group, i) => fillNode(plan, group, caches[i]!, t)));
  for (const [i, cache] of caches.entries()) {
    const rect = rectAt(cache.x - 4, top + 6, cache.w + 8, end - top - 2);
    const water = rectAt(cache.x, bottomOf(cache) + 4, cache.w, end - bottomOf(cache) - 4);
    plan.nodes.push({ group: nodes[i]!, rect, cache, water });
  }
  for (const [i, text] of footnotes.entries())
    plan.label(text, [width / 2, end + 20 + i * 24], QUIET);
  plan.slots.pods = rectAt(8, end + 10 + footnotes.length * 24, width - 16, TOUCH);
  plan.places.cluster = rectAt(0, top, width, bottomOf(plan.slots.pods) + 6 - top);
}

/** Adds the lines from a point on the registry down to the nodes. */
export function addRequests(plan: Plan, start: Point): void {
  const fork = start[1] + 32;
  for (const { group, rect } of plan.nodes) {
    if (!group.request) continue;
    const { look, words, tone, badge } = group.request;
    const x = rect.x + rect.w / 2;
    const end: Point = [x, rect.y];
    const tips = { carried: [end, 90], asked: [[x, fork + 10], -90] } as const;
    plan.ways.push({
      id: `pull/${group.names[0]}`,
      points: [start, [start[0], fork], [x, fork], end],
      look,
      tip: look === 'unused' ? undefined : tips[look],
      cargo: look === 'carried' ? group.cached : undefined,
    });
    if (badge) plan.badges.push({ name: badge, at: [x, fork + 44] });
    for (const [i, word] of words.entries()) {
      const y = rect.y - 38 + (i - (words.length - 1) / 2) * LINE;
      plan.label(word, [x, y], { tone, max: rect.w - 20, isOnLine: true });
    }
  }
}

/** The line forks to the nodes if they have no lines of their own, and else passes those. */
function addLoad(plan: Plan, computer: NonNullable<Content['computer']>, forks: boolean): void {
  const [from, to] = [plan.places.computer!, plan.places.cluster!];
  const x = plan.size.width - 34;
  const start: Point = [from.x + from.w + 3, from.y + 50];
  const y = forks ? to.y - 26 : bottomOf(plan.places.registry!) + 8;
  const ends = forks ? plan.nodes.map(({ rect }) => rect.x + rect.w / 2) : [plan.size.width - 9];
  for (const [i, end] of ends.entries()) {
    const points: Point[] = [start, [x, start[1]], [x, y], [end, y], [end, to.y + 5]];
    plan.transfer(`load/${i}`, points, 90, computer.isLoaded ? computer.crate : undefined);
  }
  plan.slots.load = rectAround([x, bottomOf(from) + 38], 66, TOUCH);
}

/** Lays the picture out downward, with the nodes side by side. The head is above it, and has no slot. */
export function tallPlan(content: Content, width: number, t: Say): Plan {
  const plan = new Plan();
  plan.size = { width, height: 0 };
  const { computer, nodes, legend } = content;
  const box = rectAt(10, 4, width - (computer?.hasLoadLine ? 68 : 20), 0);
  addRegistry(plan, content, { ...box, y: addComputer(plan, content, box, t) }, t);
  const top = bottomOf(plan.places.registry!);
  const requests = nodes.flatMap(({ request }) => request ?? []);
  const isLoaded = computer !== undefined && nodes.every((node) => node.isLoaded);
  const isUnasked = requests.every(({ look }) => isLoaded && look === 'unused');
  const gap = isUnasked ? 70 : requests.some(({ badge }) => badge) ? 148 : 112;
  addCluster(plan, content, top + gap, t);
  if (isUnasked) plan.label(t('unasked'), [box.x + box.w / 2, top + 24], QUIET);
  else addRequests(plan, [width / 2, top]);
  if (computer?.hasLoadLine) addLoad(plan, computer, isUnasked && (isLoaded || !computer.isLoaded));
  const end = bottomOf(plan.places.cluster!) + 8;
  plan.size = { width, height: end + plan.legend(legend, [0, end], { size: SMALL, t }) };
  return plan;
}
