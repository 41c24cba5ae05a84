import { overlaps, type Point, type Rect, rectAround } from '../../app/base/kit/geometry.ts';
import { segmentsOf } from '../../app/base/kit/polyline.ts';
import { textWidth } from '../../app/base/kit/textWidth.ts';
import { NO_CHANGES } from '../../app/views/application/diagram/layout/Changes.ts';
import {
  type Face,
  Faces,
  MARK_W,
  type ShownState,
} from '../../app/views/application/overview/faces.ts';
import { folded } from '../../app/views/application/overview/folded.ts';
import { graphOf } from '../../app/views/application/overview/graphOf.ts';
import { BESIDE, ICON_W, smallWidth } from '../../app/views/application/overview/labels.ts';
import { layOut, type Room } from '../../app/views/application/overview/layout/layOut.ts';
import type { Plan } from '../../app/views/application/overview/layout/Plan.ts';
import { regionNameWidth, shapeOf } from '../../app/views/application/overview/layout/Shape.ts';
import { DISC, lineOf } from '../../app/views/application/overview/lines.ts';
import { facesInOrder, type Overview } from '../../app/views/application/overview/Overview.ts';
import type { Application } from '../../protocol/application.ts';
import { wordingIn } from './diagramFaults.ts';

interface Chosen extends Partial<ShownState> {
  readonly room?: Room;
  readonly former?: Plan;
  /** The states that share the layout. */
  readonly states?: readonly Application[];
  readonly wanted?: readonly string[];
}

/** Returns the overview of an application. */
export function drawOverview(
  facts: Application,
  { room, former, states = [facts], wanted = [], ...chosen }: Chosen = {},
): Overview {
  const state = {
    ...wordingIn(chosen.language ?? 'en'),
    facts,
    findings: [],
    changes: NO_CHANGES,
    reached: undefined,
    ...chosen,
  };
  const graph = folded(graphOf(states, { reached: state.reached }), facts.namespaces, wanted);
  const { t } = state;
  return {
    graph,
    t,
    plan: layOut(shapeOf(graph, t), room, former),
    faces: new Faces(graph, state),
  };
}

function isCut(face: Face, box: Rect): boolean {
  const { card, lines, marks, count, note, keepsNote, icons, problem, h } = face;
  const name =
    Math.max(...lines.map((line) => textWidth(line, 1))) +
    (card.workload ? BESIDE.name : BESIDE.icon);
  const usual = marks.length * MARK_W + smallWidth(count + note) + icons.length * ICON_W;
  const status =
    (problem ? smallWidth(problem.reason + (keepsNote ? note : '')) : usual) +
    (card.workload ? BESIDE.status : BESIDE.icon);
  return lines.join('') !== card.name || Math.max(name, status) > box.w + 0.001 || h > box.h;
}

const inset = ({ x, y, w, h }: Rect): Rect => ({
  x: x + 0.01,
  y: y + 0.01,
  w: w - 0.02,
  h: h - 0.02,
});

const contains = (outer: Rect, { x, y, w, h }: Rect): boolean =>
  x >= outer.x && y >= outer.y && x + w <= outer.x + outer.w && y + h <= outer.y + outer.h;

/** Returns the cut texts, the overlaps, the lines through cards and names, and the calls that run backwards without a cycle. */
export function overviewFaults(overview: Overview): string[] {
  const { graph, plan, faces } = overview;
  const whole = { x: 0, y: 0, w: plan.width, h: plan.height };
  const boxes = [
    ...plan.cards,
    ...plan.regions.flatMap(({ name, label }) =>
      name ? [[`the name ${name}`, label] as const] : [],
    ),
  ].map(([id, box]) => ({ id, box: inset(box) }));
  const discs = graph.stacks.flatMap(({ id, services }) => {
    const { x, y, h } = plan.stacks.get(id)!;
    return services[0]
      ? {
          id: `the disc of ${id}`,
          box: rectAround([x - DISC.out, y + h / 2] as Point, 2 * DISC.radius),
        }
      : [];
  });
  const stackOf = (key: string) => graph.homeOf(key)?.stack.id;
  const leadsTo = (start: string, end: string | undefined): boolean => {
    const ahead = new Set([start]);
    for (const id of ahead)
      for (const { from, to } of graph.links) if (stackOf(from) === id) ahead.add(to);
    return ahead.has(end ?? '');
  };
  return [
    ...facesInOrder(overview).flatMap(({ own }) =>
      own.flatMap((face) =>
        isCut(face, plan.cards.get(face.card.key)!) ? `${face.card.key} is cut` : [],
      ),
    ),
    ...plan.regions.flatMap(({ name, label }) =>
      regionNameWidth(name) > label.w ? `the name ${name} is cut` : [],
    ),
    ...boxes.flatMap((a, i) =>
      boxes.slice(0, i).flatMap((b) => (overlaps(a.box, b.box) ? `${a.id} overlaps ${b.id}` : [])),
    ),
    ...graph.stacks.flatMap(({ id, region }) =>
      contains(
        plan.regions.find(({ name }) => name === region)?.box ?? whole,
        inset(plan.stacks.get(id)!),
      )
        ? []
        : `${id} leaves its region`,
    ),
    ...faces.links.flatMap((link) => {
      const { pieces, isTurned } = lineOf(plan, graph, link);
      const parts = pieces.flatMap(segmentsOf);
      const crossed = [...boxes, ...(isTurned ? [] : discs)].filter(({ box }) =>
        parts.some((part) => overlaps(part, box)),
      );
      const isBackwards =
        isTurned && plan.lanes.has(link.id) && !leadsTo(link.to, stackOf(link.from));
      return [
        ...crossed.map(({ id }) => `${link.id} crosses ${id}`),
        ...(isBackwards ? [`${link.id} runs backwards`] : []),
      ];
    }),
  ];
}
