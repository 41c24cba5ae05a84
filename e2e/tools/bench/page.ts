// Figures of the page: `npm run bench -- frame paint`. Each is one line of JSON in $KUBARIUM_FIGURES.
import { serialize } from 'node:v8';
import { test } from '@playwright/test';
import type { WhyAnswer } from '../../../src/protocol/answers.ts';
import type { Frame } from '../../../src/protocol/messages.ts';
import { bigWhyTable, WHY_NODES } from '../../../src/tooling/bench/whyTable.ts';
import { figure, median } from '../../../src/tooling/bench/Figure.ts';
import '../../tests/fixtures/kubarium.ts';
import { FRAME_MS, MEASURE_MS, rounds, typical, untilIdle } from './busy.ts';
import { report } from './shared.ts';

const LOADS = 5;
const CHANGES = 20;
const PODS = 960;
const IN_FLIGHT = 1_000;
const WEB = `apiVersion: v1
kind: Pod
metadata: { name: web }
spec: { containers: [{ name: web, image: 'nginx:1.27' }] }
`;

/** The worker's last messages, and a function that injects messages as the worker. */
interface Spied {
  base: Frame | undefined;
  epoch: number;
  version: number;
  say: (f: Frame) => void;
  /** The scheduler's table that the page gets for any Pod. */
  table: WhyAnswer['table'];
}

declare global {
  interface Window {
    spied: Spied;
  }
}

/** Runs in the page before its scripts: listens between the worker and the session. */
function spy(): void {
  const spied: Spied = {
    base: undefined,
    epoch: 0,
    version: 0,
    say: () => undefined,
    table: undefined,
  };
  window.spied = spied;
  const Real = window.Worker;
  window.Worker = class extends Real {
    override set onmessage(f: ((e: MessageEvent) => void) | null) {
      super.onmessage = (e: MessageEvent) => {
        if (e.data.type === 'frame') {
          spied.say = (frame) => f?.call(this, new MessageEvent('message', { data: frame }));
          if (e.data.base) spied.base = e.data as Frame;
          spied.epoch = e.data.epoch as number;
          spied.version = e.data.version as number;
        }
        const { table } = spied;
        if (table && e.data.type === 'done' && e.data.value?.table) {
          const zones = table.nodes.map((_, i) => `zone-${i % 3}`);
          Object.assign(e.data.value, { table, zones, decision: undefined });
        }
        f?.call(this, e);
      };
    }
  };
}

/** Runs in the page: injects a base frame with `count` Pods spread over the worker nodes. */
function fill(count: number): void {
  const { spied } = window;
  const nodes = spied.base!.nodes.filter((n) => !n.controlPlane);
  const pods = Array.from({ length: count }, (_, i) => ({
    uid: `pod-${i}`,
    namespace: 'default',
    name: `web-5c4798c59b-${String(10_000 + i)}`,
    node: nodes[i % nodes.length]!.name,
    status: 'Running',
    class: 'good' as const,
    ready: 1,
    containers: 1,
    restarts: 0,
    ip: `10.244.${i % nodes.length}.${i % 250}`,
    owner: '',
    workload: 'web',
    milliCPU: 0,
    memory: 0,
    labels: { app: 'web', 'pod-template-hash': '5c4798c59b' },
    wait: null,
    note: '',
  }));
  spied.epoch += 1000;
  spied.version = 0;
  spied.base = { ...spied.base!, epoch: spied.epoch, version: 0, base: true, pods };
  spied.say(spied.base);
}

/** Runs in the page: injects frames, each with some changed Pods. */
function change({ changes, everyMs }: { changes: number; everyMs: number }): void {
  const { spied } = window;
  const pods = spied.base!.pods.filter((p) => p.node !== '');
  const busy = new Set<string>();
  let n = 0;
  window.setInterval(() => {
    performance.mark('bench-frame');
    const changed = Array.from({ length: changes }, (_, i) => {
      const p = pods[(n * changes + i * 37) % pods.length]!;
      if (busy.delete(p.uid)) return p;
      busy.add(p.uid);
      return { ...p, status: 'ContainerCreating', class: 'progress', ready: 0 } as const;
    });
    n++;
    spied.version++;
    const nothing = { components: [], nodes: [], objects: [], events: [], gone: {}, trace: [] };
    const now = spied.base!.now + n * 33_000;
    const head = {
      type: 'frame',
      epoch: spied.epoch,
      version: spied.version,
      base: false,
    } as const;
    spied.say({ ...head, now, running: true, pace: 1, ...nothing, pods: changed });
  }, everyMs);
}

test('frame', async ({ browser, page }) => {
  await page.addInitScript(spy);
  await page.goto('/?lang=en&seed=1&scenario=rack&paused=1&pace=1');
  await page.evaluate(() => window.kubarium.ready);
  await page.waitForTimeout(1_000);
  await page.evaluate(fill, PODS);
  await page.locator('[data-level=tile]').waitFor();
  await untilIdle(page);
  const idle = await rounds(browser, page);
  await page.evaluate(change, { changes: CHANGES, everyMs: FRAME_MS });
  await page.waitForTimeout(1_000);
  const moving = await rounds(browser, page);
  const more = typical(moving, 0.95) - typical(idle, 0.95);
  const what = `main thread busy a frame above idle, p95, ${PODS} Pods as tiles, ${CHANGES} changes`;
  report(figure('frame', what, more, { unit: 'ms', target: '<= 4' }));
  const frames = moving.flat();
  const long = frames.filter((ms) => ms > 33).length / frames.length;
  report(
    figure('frame-long', 'frames of it with more than 33 ms of work', long * 100, {
      unit: '%',
      target: '<= 1',
    }),
  );
  const base = await page.evaluate(() => window.spied.base!);
  const small = { ...base, components: [], nodes: [], objects: [], events: [], trace: [] };
  const bytes = serialize({ ...small, pods: base.pods.slice(0, CHANGES) }).length;
  const share = (bytes / serialize(base).length) * 100;
  report(
    figure('frame-bytes', `bytes of a frame with ${CHANGES} changed Pods, of its base`, share, {
      unit: '%',
      target: '<= 2',
    }),
  );
});

/** Runs in the page: injects frames, each with some packets between worker nodes. */
function fly({ packets, us, everyMs }: { packets: number; us: number; everyMs: number }): number {
  const { spied } = window;
  const nodes = spied.base!.nodes.filter((x) => !x.controlPlane).map((x) => x.name);
  const nothing = { components: [], nodes: [], pods: [], objects: [], events: [], gone: {} };
  let n = 0;
  let frames = 0;
  return window.setInterval(() => {
    performance.mark('bench-frame');
    const now = spied.base!.now + ++frames * 33_000;
    const trace = Array.from({ length: packets }, () => {
      n++;
      const from = nodes[n % nodes.length]!;
      const to =
        nodes[(n + 1 + (Math.floor(n / nodes.length) % (nodes.length - 1))) % nodes.length]!;
      const way = { from: `${from}/kernel`, to: `${to}/kernel`, at: now, until: now + us };
      const what = {
        kind: 'packet',
        verb: 'SYN',
        object: '10.244.1.2:40000 > 10.96.0.10:80',
      } as const;
      return { n, id: n, cause: 0, root: 0, num: 0, note: '', ...way, ...what };
    });
    spied.version++;
    const { epoch, version } = spied;
    const head = { type: 'frame', epoch, version, base: false } as const;
    spied.say({ ...head, now, running: true, pace: 1, ...nothing, trace });
  }, everyMs);
}

test('packets', async ({ browser, page }) => {
  await page.addInitScript(spy);
  await page.goto('/?lang=en&seed=1&scenario=rack&paused=1&pace=1');
  await page.evaluate(() => window.kubarium.ready);
  await untilIdle(page);
  const idle = await rounds(browser, page);
  const quiet = await page.evaluate(fly, { packets: 0, us: 0, everyMs: FRAME_MS });
  await page.waitForTimeout(1_000);
  const running = await rounds(browser, page);
  await page.evaluate((timer) => window.clearInterval(timer), quiet);
  // Packets of 7.2 ms cross the picture in a second: this many per frame keep a thousand in flight.
  const packets = Math.round((IN_FLIGHT * FRAME_MS) / 1000);
  await page.evaluate(fly, { packets, us: 7_200, everyMs: FRAME_MS });
  await page.waitForTimeout(2_000);
  const moving = await rounds(browser, page);
  const more = typical(moving, 0.95) - typical(idle, 0.95);
  const what = `main thread busy a frame above idle, p95, ${IN_FLIGHT} packets in flight`;
  report(figure('packets', what, more, { unit: 'ms', target: '<= 4' }));
  const own = typical(moving, 0.5) - typical(running, 0.5);
  report(
    figure('packets-own', 'of it for the packets: median above a clock that runs', own, {
      unit: 'ms',
      target: '<= 2',
    }),
  );
});

/** Runs in the page: scrolls a box with each frame, and counts them. */
function framesWhileScrolling(box: Element, ms: number): Promise<number> {
  return new Promise((resolve) => {
    const from = performance.now();
    let frames = 0;
    const draw = (): void => {
      frames++;
      box.scrollBy(0, 100);
      const took = performance.now() - from;
      if (took < ms) requestAnimationFrame(draw);
      else resolve((frames * 1000) / took);
    };
    requestAnimationFrame(draw);
  });
}

test('why-page', async ({ page }) => {
  await page.addInitScript(spy);
  await page.goto('/?lang=en&seed=1&pace=1');
  await page.evaluate(() => window.kubarium.ready);
  await page.evaluate((table) => void (window.spied.table = table), bigWhyTable());
  await page.evaluate((yaml) => window.kubarium.apply(yaml), WEB);
  await page.locator('[data-id="Pod/default/web"]').getByRole('button').first().click();
  await page.getByRole('tab', { name: 'Why' }).click();
  await page.locator('[data-id="button/why"]').click();
  await page.locator('.why-nodes summary').click();
  const list = page.locator('.why-nodes-box');
  await page.waitForTimeout(1_000);
  const rate = await list.evaluate(framesWhileScrolling, MEASURE_MS);
  const what = `frames a second while ${WHY_NODES} nodes of a Why table are scrolled, of 60`;
  report(figure('why-page', what, rate, { unit: 'frames/s', target: '>= 50' }));
});

interface Painted {
  readonly paint: number;
  readonly shift: number;
}

/** Runs in the page: its largest paint, ms, and the sum of its layout shifts. */
function painted(): Promise<Painted> {
  return new Promise((resolve) => {
    let paint = 0;
    let shift = 0;
    new PerformanceObserver((list) => {
      for (const e of list.getEntries()) paint = Math.max(paint, e.startTime);
    }).observe({ type: 'largest-contentful-paint', buffered: true });
    new PerformanceObserver((list) => {
      for (const e of list.getEntries()) shift += (e as unknown as { value: number }).value;
    }).observe({ type: 'layout-shift', buffered: true });
    window.setTimeout(() => resolve({ paint, shift }), 500);
  });
}

test('paint', async ({ browser, baseURL }) => {
  const paints: Painted[] = [];
  for (let i = 0; i < LOADS; i++) {
    const context = await browser.newContext({ viewport: { width: 1440, height: 900 } });
    const page = await context.newPage();
    await page.goto(`${baseURL}?lang=en&seed=1`);
    await page.evaluate(() => window.kubarium.ready);
    await page.waitForTimeout(2_500);
    paints.push(await page.evaluate(painted));
    await context.close();
  }
  const paint = median(paints.map((p) => p.paint)) / 1000;
  report(
    figure('paint', `largest contentful paint, empty cache, median of ${LOADS}`, paint, {
      unit: 's',
      target: '<= 1.25',
    }),
  );
  report(
    figure(
      'shift',
      'layout shift of the first seconds, worst',
      Math.max(...paints.map((p) => p.shift)),
      { unit: '', target: '<= 0.05' },
    ),
  );
});
