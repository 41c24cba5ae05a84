import type { AppCall } from '../../../../../protocol/application.ts';
import { objectOfRow } from '../../../../../protocol/gateways.ts';
import type { Point } from '../../../../base/kit/geometry.ts';
import { BROWSER } from '../../Places.ts';
import type { Wire } from './Drawing.ts';
import { needsCross } from './drops.ts';
import { DISC_X } from './entrances.ts';
import { looseTone } from './looseEnds.ts';
import { between, findWires, joined, type Port, straighten } from './router.ts';
import { FRAME_PADDING, toneOf, type Routed, type Sheet, type Tether } from './Sheet.ts';
import { shownCalls } from './spoken.ts';
import { isOpenToOutside } from './units.ts';

/** The y at which the browser's wire leaves it, unless it can run straight. */
const DOOR_Y = 72;
const DOOR_MAX = 130;
/** A wire arrives from above if its end is less than this below its start. */
const FROM_ABOVE_MAX = 40;
/** How far before a wire's end its cross is, on a level wire and on an upright one. */
const CROSS_BACK = { x: 11, y: 19 };
/** A loose wire ends in its plug. */
const PLUG_W = 14;

type Link = Tether & Partial<Pick<Routed, 'width' | 'isCut'>> & { readonly isLoose?: boolean };

/** Returns the port for a wire from an entrance or the browser: from above in the first row. */
function arrival(sheet: Sheet, key: string, from: number): Port | undefined {
  const top = sheet.tops.get(key);
  return top && top.stub[1]![1] - from < FROM_ABOVE_MAX ? top : sheet.ins.get(key);
}

function fromBrowser(sheet: Sheet): Link[] {
  const { stacked, reached } = sheet.setting;
  const ends = [
    ...sheet.entries,
    ...sheet.ns.entrances.map((e) => ({ key: e.key, works: !!reached || e.controller !== '' })),
    ...sheet.ns.services
      .filter(isOpenToOutside)
      .map((s) => ({ key: s.key, works: reached ? reached.has(s.key) : s.outside.length > 0 })),
  ].flatMap((end) => {
    const isFirst = sheet.ins.get(end.key)?.lanes[0] === sheet.left + 7 && !stacked;
    const port = isFirst ? sheet.ins.get(end.key) : arrival(sheet, end.key, stacked ? 30 : 60);
    return port ? [{ ...end, port }] : [];
  });
  if (!ends[0]) return [];
  const y = ends[0].port.stub[0]![1];
  const x = sheet.left + FRAME_PADDING + DISC_X;
  const door: Point = stacked ? [x, 4] : [10, y < DOOR_MAX ? y : DOOR_Y];
  const start = { stub: [door], lanes: stacked ? [x, sheet.left + 7] : [10] };
  sheet.door = door;
  return ends.map(({ key, works, port }) => ({
    from: BROWSER,
    to: key,
    ports: [start, port],
    look: works ? 'solid' : 'off',
    tone: undefined,
  }));
}

function routes(sheet: Sheet): Link[] {
  const { reached } = sheet.setting;
  const last = Math.max(...sheet.ns.entrances.map((e) => sheet.outs.get(e.key)?.stub[1]![1] ?? 0));
  return sheet.ns.entrances.flatMap((e) =>
    [...new Set(e.routes.map((route) => route.service))].flatMap((to): Link[] => {
      const [start, end] = [sheet.outs.get(e.key), arrival(sheet, to, last)];
      if (!start || !end) return [];
      const works = reached ? reached.has(to) : e.controller !== '';
      const tone = toneOf(sheet.findingsAt(e.key).filter((f) => f.other === to));
      return [{ from: e.key, to, ports: [start, end], look: works ? 'solid' : 'off', tone }];
    }),
  );
}

/** A wire from a rule turns early, so that the tip of a wide one has room. */
function backendPort({ ins, indent }: Sheet, key: string): Port | undefined {
  const port = ins.get(key);
  const [edge, free] = (port?.stub ?? []) as Point[];
  if (!edge || edge[1] !== free![1] || free![0] > indent) return port;
  const x = indent - 24;
  return { stub: [edge, [x, edge[1]]], lanes: [x] };
}

/** Those with an end in another frame are drawn between the frames. */
function attachments(sheet: Sheet): Link[] {
  return sheet.routed.flatMap(({ start: own, tone, ...link }): Link[] => {
    const start = own ?? sheet.outs.get(link.from) ?? sheet.ins.get(link.from);
    const end = own ? backendPort(sheet, link.to) : sheet.ins.get(link.to);
    return start && end ? [{ ...link, tone, ports: [start, end] }] : [];
  });
}

function call(sheet: Sheet, named: AppCall): Link[] {
  const { from, service: to, first, missing } = named;
  const [start, end] = [sheet.outs.get(from), sheet.ins.get(to)];
  if (!start || !end) return [];
  const look = first > 0 ? 'solid' : missing?.isCalled === false ? 'off' : 'dotted';
  return [
    {
      from,
      to,
      ports: [start, end],
      look,
      tone: looseTone(sheet, named),
      isLoose: !!missing,
    },
  ];
}

/** Returns the way of a call from a Pod's edge at `start`, given the way from its card. */
export function fromPod(start: Point, bus: number, way: readonly Point[]): Point[] {
  const x = Math.min(bus, way[1]![0]);
  return straighten([start, [x, start[1]], [x, way[0]![1]], ...way.slice(1)]);
}

function drawEnd(sheet: Sheet, link: Link, points: readonly Point[]): void {
  const [before, at] = points.slice(-2) as [Point, Point];
  const turn = (Math.atan2(at[1] - before[1], at[0] - before[0]) * 180) / Math.PI;
  const id = `${link.from}>${link.to}`;
  const tone = link.tone ?? (link.look === 'off' ? 'pale' : undefined);
  if (link.isLoose) return void sheet.signs.push({ id, shape: 'loose', at, turn, tone });
  sheet.signs.push({ id, shape: 'tip', at, turn, tone, ...(link.width && { size: link.width }) });
  const refused = sheet.setting.findings.filter(
    (f) => f.at === link.to && f.other === link.from && f.id === 'service-port-missing',
  );
  const back: Point = turn === 0 ? [at[0] - CROSS_BACK.x, at[1]] : [at[0], at[1] - CROSS_BACK.y];
  if (link.isCut) sheet.signs.push({ id: `${id}#x`, shape: 'cross', at: back, tone: link.tone });
  else if (refused[0] || needsCross(sheet, link.from, link.to))
    sheet.signs.push({ id: `${id}#x`, shape: 'cross', at: back, tone: toneOf(refused) });
  if (sheet.setting.reached && link.look === 'off' && turn !== 0)
    sheet.signs.push({ id: `${id}#ask`, shape: 'ask', at: back });
}

/** A wide wire ends inside its tip. */
function shortened(points: readonly Point[], by: number): readonly Point[] {
  const [[u, v], [x, y]] = points.slice(-2) as [Point, Point];
  const back = Math.min(by, Math.abs(x - u) + Math.abs(y - v));
  return [...points.slice(0, -1), [x - Math.sign(x - u) * back, y - Math.sign(y - v) * back]];
}

function drawLink(sheet: Sheet, link: Link, points: readonly Point[]): void {
  const { from, to, look, tone, width } = link;
  const id = `${from}>${to}`;
  const wire: Wire = { id, points, look, tone };
  const tip = width ? 7 + width / 2 : 0;
  if (link.isLoose) sheet.wires.push({ ...wire, points: shortened(points, PLUG_W) });
  else sheet.wires.push(width ? { ...wire, width, points: shortened(points, tip) } : wire);
  sheet.ways.set(id, points);
  if (look === 'tether') return;
  sheet.links.push([from, to]);
  if (objectOfRow(from) !== from) sheet.links.push([objectOfRow(from), to]);
  drawEnd(sheet, link, points);
  const { pods = [], bus = 0 } = sheet.callers.get(from) ?? {};
  const rows = new Map(pods.map(([, start]) => [start[1], start]));
  for (const [y, start] of look === 'solid' ? rows : []) {
    if (y !== points[0]![1])
      sheet.wires.push({ ...wire, id: `${id}#${y}`, points: fromPod(start, bus, points) });
  }
}

/** Draws the marks of problems that have no wire: a name without a loose end, a request without a rule. */
function drawStubs(sheet: Sheet): void {
  for (const { id, at, other, tone } of sheet.setting.findings) {
    const [start] = sheet.outs.get(at)?.stub ?? [];
    const [door] = sheet.ins.get(at)?.stub ?? [];
    if (door && id === 'ingress-no-rule') {
      const [x, y] = sheet.ways.get(`${BROWSER}>${at}`)?.at(-1) ?? door;
      sheet.signs.push({
        id: `${at}#${id}${other}`,
        shape: 'cross',
        at: y < door[1] ? [x, y - 11] : [x - 9, y],
        tone,
      });
    } else if (
      start &&
      id === 'name-not-resolved' &&
      !sheet.ins.has(`Service/${sheet.ns.name}/${other}`)
    ) {
      const y = start[1] - 44;
      const end: Point = [start[0] + 17, y];
      sheet.wires.push({ id: `${at}#${other}`, points: [[start[0], y], end], look: 'solid', tone });
      sheet.signs.push({ id: `${at}#${other}`, shape: 'ask', at: end, tone });
    }
  }
}

/** Finds and draws the wires between the things of a frame. */
export function drawLinks(sheet: Sheet): void {
  const calls = shownCalls(sheet.setting).flatMap((c) => call(sheet, c));
  const links: Link[] = [
    ...fromBrowser(sheet),
    ...routes(sheet),
    ...attachments(sheet),
    ...calls,
    ...sheet.tethers,
  ];
  if (sheet.setting.isSketch) return;
  const wanted = links.map(({ from, to, look, ports, width }) => ({
    from: look === 'tether' ? `${from}#uses` : width ? `${from}>${to}` : from,
    // The wire of a weight shares no lane.
    to: width ? `${from}>${to}` : to,
    ...between(...ports),
  }));
  for (const [i, line] of findWires(wanted, sheet).entries()) {
    const link = links[i]!;
    drawLink(sheet, link, joined(link.ports[0], line, link.ports[1]));
  }
  drawStubs(sheet);
}
