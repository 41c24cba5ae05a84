import { describe, expect, it } from 'vitest';
import type { Rect } from '../kit/geometry.ts';
import { applyPath } from './applyPath.ts';
import { cellWidths } from './cellWidths.ts';
import { flagPlace } from './flagPlace.ts';
import { fitted } from './viewport.ts';
import { dnsPlate, namePlates } from './labels.ts';
import type { Layout, Level } from './layout.ts';
import { layout } from './layout.ts';
import { wires } from './lines.ts';
import type { MachineInput } from './MachineInput.ts';
import { queueOf } from './queue.ts';
import { along, routePathData, route } from './route.ts';
import { bodyOf, interiorOf, stationOf, stationsOf } from './stations.ts';

function machines(masters: number, workers: number): MachineInput[] {
  return [
    ...Array.from({ length: masters }, (_, i) => ({ name: `cp-${i + 1}`, controlPlane: true })),
    ...Array.from({ length: workers }, (_, i) => ({
      name: `worker-${i + 1}`,
      controlPlane: false,
      zone: `zone-${Math.floor(i / 2)}`,
      cpuCells: 4 + 2 * (i % 3),
    })),
  ];
}

/** Panels of real windows: whole, beside the inspector, above the dock, in a block, on a phone. */
const PANELS = [
  [1040, 705],
  [920, 535],
  [712, 705],
  [712, 530],
  [636, 400],
  [636, 256],
  [680, 420],
  [390, 381],
] as const;

const CLUSTERS: readonly (readonly [masters: number, workers: number, level: Level])[] = [
  [1, 0, 'card'],
  [3, 0, 'card'],
  [1, 1, 'card'],
  [3, 3, 'card'],
  [3, 4, 'card'],
  [3, 7, 'card'],
  [5, 24, 'card'],
  [3, 25, 'card'],
  [7, 3, 'card'],
  [3, 3, 'tile'],
  [7, 100, 'tile'],
  [3, 300, 'tile'],
];

function meet(a: Rect, b: Rect): boolean {
  return a.x < b.x + b.w && b.x < a.x + a.w && a.y < b.y + b.h && b.y < a.y + a.h;
}

function holds(outer: Rect, { x, y, w, h }: Rect): boolean {
  return x >= outer.x && y >= outer.y && x + w <= outer.x + outer.w && y + h <= outer.y + outer.h;
}

function overlaps(boxes: Readonly<Record<string, Rect>>): string[] {
  const all = Object.entries(boxes).filter(([, box]) => box.w > 0 && box.h > 0);
  return all.flatMap(([a, box], i) =>
    all.slice(i + 1).flatMap(([b, other]) => (meet(box, other) ? `${a} over ${b}` : [])),
  );
}

/** Returns the layouts of a cluster in every panel, with and without each layer. */
function everyLayout(masters: number, workers: number, level: Level): [string, Layout][] {
  return PANELS.flatMap(([width, height]) =>
    [0, 1, 2, 3].map((layers): [string, Layout] => {
      const room = { width, height, details: layers % 2 === 1, guests: layers > 1 };
      return [JSON.stringify(room), layout(machines(masters, workers), level, room)];
    }),
  );
}

describe.each(CLUSTERS)('layout of %i + %i as %s', (masters, workers, level) => {
  const layouts = everyLayout(masters, workers, level);

  it('has every machine in its band, and the API line between the bands', () => {
    for (const [room, l] of layouts) {
      const { controlPlane: upper, workers: lower } = l.bands;
      const places = [...l.places.values()];
      expect(places).toHaveLength(masters + workers);
      const outside = places.filter((p) => !holds(p.controlPlane ? upper : lower, p));
      expect(outside, room).toEqual([]);
      expect(holds({ x: 0, y: 0, w: l.width, h: l.height }, lower), room).toBe(true);
      const ys = [upper.y + upper.h, l.apiY, lower.y, l.dataY, l.height];
      expect(ys, room).toEqual(ys.toSorted((a, b) => a - b));
    }
  });
  it('puts no machine, client or name of a line over another', () => {
    for (const [room, l] of layouts) {
      const { api, data } = namePlates(l);
      const { kubectl, browser } = l;
      const dns = dnsPlate(l);
      const clients = {
        kubectl,
        api,
        data,
        ...(dns && { dns }),
        waiting: queueOf(l, 9),
        ...(l.details && { browser }),
      };
      expect(overlaps({ ...Object.fromEntries(l.places), ...clients }), room).toEqual([]);
    }
  });
  it('has no waiting Pod over a stop of the control plane on a laptop', () => {
    const l = layout(machines(3, 3), 'card');
    const { x, shown, podWidth, gap } = queueOf(l, 9);
    const starts = Array.from({ length: shown }, (_, i) => x + i * (podWidth + gap));
    const servers = [...l.places.values()]
      .flatMap((p) => stationsOf(p, l))
      .filter((s) => s.binary === 'kube-apiserver');
    expect(
      servers.filter((s) => starts.some((a) => s.lineX > a && s.lineX < a + podWidth)),
    ).toEqual([]);
  });
  it('puts no part of a card over another, and leaves water for a Pod', () => {
    for (const [room, l] of layouts) {
      for (const p of [...l.places.values()].slice(0, masters + 1)) {
        const { head, water, stations } = interiorOf(p, l);
        expect(overlaps({ head, water, ...stations }), `${p.name} ${room}`).toEqual([]);
        expect(holds(p, bodyOf(p, l)), room).toBe(true);
        expect(bodyOf(p, l).h, room).toBeGreaterThanOrEqual(l.packing ? 20 : 26);
      }
    }
  });
  it('finds a way between components, and draws lines only for those that are there', () => {
    for (const [room, l] of layouts) {
      const ids = [...l.places.values()].flatMap((p) => stationsOf(p, l).map((s) => s.id));
      const ends = ['client/kubectl', ...ids.slice(0, 6), ...ids.slice(-3)];
      const lengths = ends.flatMap((from) => ends.map((to) => route(l, from, to)?.length));
      expect(lengths.every(Number.isFinite), room).toBe(true);
      const [none, all] = [wires(l, () => false), wires(l, () => true)];
      expect(all.under.length).toBeGreaterThan(none.under.length);
      expect(JSON.stringify(all), room).not.toMatch(/NaN|Infinity/);
      expect([none.over, none.stops]).toEqual([[], []]);
      expect(all.over.filter((x) => x.kind === 'raft')).toHaveLength(masters - 1);
    }
  });
});

describe('workers that differ', () => {
  it('widen with their CPUs, and stand on one tray for each zone', () => {
    const l = layout(machines(0, 3), 'card');
    const places = [...l.places.values()];
    const steps = places.slice(1).map((p, i) => p.w - places[i]!.w);
    expect(Math.min(...steps)).toBeGreaterThan(30);
    expect(l.trays.map((tray) => places.filter((p) => holds(tray, p)).length)).toEqual([2, 1]);
    expect(meet(l.trays[0]!, l.trays[1]!)).toBe(false);
  });
  it.each(PANELS)('keep cells, fittings and a row of Pods apart in %i × %i', (width, height) => {
    const all = machines(3, 3).map((m, i) => ({
      ...m,
      cpuCells: [1, 4, 128][i % 3]!,
      fittings: { tagWidth: 200, lids: i % 3, disks: [1, 2, 9][i % 3]! },
    }));
    const l = layout(all, 'card', { width, height });
    for (const p of [...l.places.values()].slice(3)) {
      const { stations, ...parts } = interiorOf(p, l);
      const boxes = Object.entries(parts).filter(
        (entry): entry is [string, Rect] => typeof entry[1] === 'object',
      );
      expect(overlaps({ ...Object.fromEntries(boxes), ...stations })).toEqual([]);
      expect(parts.water.h).toBeGreaterThanOrEqual(22);
      expect(cellWidths(l).cpu * p.cpuCells!).toBeLessThanOrEqual(parts.cells!.w);
    }
  });
});

describe('more workers, and phones', () => {
  const LAPTOP = { width: 966, height: 580 };
  const PHONE = { width: 390, height: 381 };
  const inThreeZones = (count: number) =>
    machines(3, count).map((m, i) =>
      m.controlPlane ? m : { ...m, zone: `zone-${Math.floor((3 * (i - 3)) / count)}` },
    );

  it.each([
    [6, undefined, 'stack'],
    [7, 'tiles', 'tiles'],
    [24, 'tiles', 'tiles'],
    [25, 'bars', 'bars'],
  ])('packs %i workers as %s, and on a phone as %s, at full print', (count, wide, narrow) => {
    const all = inThreeZones(count);
    expect(layout(all, 'card', LAPTOP)).toMatchObject({ packing: wide, width: LAPTOP.width });
    expect(layout(all, 'card', PHONE)).toMatchObject({ packing: narrow, width: PHONE.width });
    expect(layout(all, 'card', { ...LAPTOP, fullTanks: true }).packing).toBeUndefined();
  });
  it.each([4, 5, 6, 7, 12])('keeps each zone of %i workers on one tray', (count) => {
    const { trays } = layout(inThreeZones(count), 'card', LAPTOP);
    expect(trays.map(({ zone }) => zone)).toEqual(['zone-0', 'zone-1', 'zone-2']);
  });
  it('keeps the messages of a stacked tank clear of the names of its node and its zone', () => {
    const l = layout(inThreeZones(3), 'card', PHONE);
    for (const [i, { nameY }] of l.trays.entries()) {
      const { name, y } = l.places.get(`worker-${i + 1}`)!;
      const { points } = route(l, `${name}/kube-proxy`, 'cp-1/kube-apiserver')!;
      const branchY = points[1]![1];
      expect(Math.min(nameY, y) - branchY).toBeGreaterThanOrEqual(10);
      expect(branchY).toBeGreaterThan(l.rows[i - 1]?.dataY ?? l.apiY);
    }
  });
  it('gives every fitting of a stacked tank a place, and keeps zones between the lines', () => {
    const fittings = { tagWidth: 99, lids: 2, disks: 1 };
    const l = layout(
      machines(3, 3).map((m) => ({ ...m, fittings })),
      'card',
      PHONE,
    );
    const p = l.places.get('worker-1')!;
    const { tag, lids, floor } = interiorOf(p, l);
    for (const box of [tag, lids, floor])
      expect(holds({ ...p, x: 0, y: 0 }, box as Rect)).toBe(true);
    expect(l.height).toBe(l.leastHeight);
    expect(l.trays.map(({ x, w }) => x > l.risers!.api && x + w < l.risers!.data)).toEqual([
      true,
      true,
    ]);
  });
});

describe('routes', () => {
  const l = layout(machines(3, 3), 'card');
  it('kubectl reaches an API server over the trunk', () => {
    const r = route(l, 'client/kubectl', 'cp-3/kube-apiserver')!;
    expect(r.kind).toBe('api');
    expect(r.points.filter(([, y]) => y === l.apiY).length).toBeGreaterThanOrEqual(2);
  });
  it('etcd members talk over the Raft line only', () => {
    const r = route(l, 'cp-1/etcd', 'cp-3/etcd')!;
    expect(r.kind).toBe('raft');
    expect(new Set(r.points.map(([, y]) => y)).size).toBe(1);
  });
  it('an API server reaches its etcd inside the card', () => {
    const r = route(l, 'cp-2/kube-apiserver', 'cp-2/etcd')!;
    const p = l.places.get('cp-2')!;
    for (const [x, y] of r.points) {
      expect(x).toBeGreaterThan(p.x);
      expect(y).toBeLessThan(p.y + p.h);
    }
  });
  it('goes there and back the same way', () => {
    const there = route(l, 'worker-2/kubelet', 'cp-1/kube-apiserver')!;
    const back = route(l, 'cp-1/kube-apiserver', 'worker-2/kubelet')!;
    expect(back.points).toEqual(there.points.toReversed());
    expect(along(there, 0).slice(0, 2)).toEqual(along(back, 1).slice(0, 2));
    expect(routePathData(there)).not.toBe('');
  });
  it('returns nothing for a missing machine', () => {
    expect(route(l, 'cp-9/etcd', 'cp-1/etcd')).toBeUndefined();
  });
  it('a row below joins the trunk at the left edge', () => {
    const wide = layout(machines(3, 12), 'card');
    const r = route(wide, 'cp-1/kube-apiserver', 'worker-12/kubelet')!;
    expect(r.points.some(([x]) => x === wide.risers!.api)).toBe(true);
  });
});

describe.each(PANELS)('the first cluster in a panel of %i × %i', (width, height) => {
  const l = layout(machines(3, 3), 'card', { width, height });
  const stations = [...l.places.values()].flatMap((p) => stationsOf(p, l));

  it('fills it at the full size of its print', () => {
    expect(fitted(l, width, height)).toEqual({ x: 0, y: 0, zoom: 1 });
  });
  it('has no flag over a component, kubectl or a waiting Pod', () => {
    const taken = [...stations, l.kubectl, queueOf(l, 1)];
    for (const from of stations) {
      for (const to of ['client/kubectl', 'cp-1/etcd', 'cp-2/kube-apiserver', from.id]) {
        const about = { text: 'PUT status', machine: from.machine, waiting: 1 };
        const flag = flagPlace(l, route(l, from.id, to)!, about);
        expect(
          taken.filter((s) => meet(s, flag)),
          `${from.id} to ${to}`,
        ).toEqual([]);
      }
    }
  });
});

it('wires a narrow control plane like a wide one: only the API server reaches the API line', () => {
  const l = layout(machines(3, 3), 'card', { width: 360, height: 600 });
  const at = (id: string) => stationOf(l, id)!;
  const api = at('cp-1/kube-apiserver');
  const others = ['etcd', 'kube-scheduler', 'kube-controller-manager'].map((b) => at(`cp-1/${b}`));
  expect(others.filter((s) => s.y + s.h > api.y)).toEqual([]);
  const xs = [api, others[0]!, others[1]!, at('worker-1/kubelet')].map((s) => s.lineX);
  expect(new Set(xs).size).toBe(xs.length);
  expect(api.lineX).toBeLessThan(l.kubectl.x);
});

it('leaves room for the scheduler’s tray between the bands of a laptop', () => {
  const { controlPlane, workers } = layout(machines(3, 3), 'card', {
    width: 920,
    height: 535,
  }).bands;
  expect(workers.y - controlPlane.y - controlPlane.h).toBeGreaterThanOrEqual(60);
});

describe('the line from Apply to kubectl', () => {
  const map = { x: 400, y: 100, w: 1040, h: 700 };
  const kubectl = { x: 444, y: 383, w: 100, h: 34 };
  it('joins the button’s right edge to kubectl’s left edge', () => {
    const path = applyPath({ x: 264, y: 580, w: 112, h: 48 }, map, kubectl);
    expect(path).toMatch(/^M376 604H.*V412q0 -12 12 -12H444$/);
  });
  it('stays off the editor’s text when the button is lower than the map', () => {
    const path = applyPath({ x: 264, y: 820, w: 112, h: 48 }, map, kubectl);
    expect(path).toBe('M376 844H388q12 0 12 -12V412q0 -12 12 -12H444');
  });
  it('is left out when the button is hidden, far away or below the map', () => {
    const buttons = [
      { x: 0, y: 0, w: 0, h: 0 },
      { x: 10, y: 580, w: 112, h: 48 },
      { x: 600, y: 900, w: 112, h: 48 },
    ];
    expect(buttons.map((button) => applyPath(button, map, kubectl))).toEqual(['', '', '']);
  });
});
