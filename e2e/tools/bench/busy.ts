// Measures the page's main thread from a trace of the browser.
import type { Browser, Page } from '@playwright/test';
import { median } from '../../../src/tooling/bench/Figure.ts';

export const MEASURE_MS = 5_000;
/** Repetitions of a measurement, since a shared machine is noisy. */
export const ROUNDS = 3;
export const FRAME_MS = 1000 / 30;
/** Noted where each frame begins. */
const FRAME_MARK = 'bench-frame';

interface TraceEntry {
  readonly name: string;
  readonly ph: string;
  readonly ts: number;
  readonly dur?: number;
  /** CPU time of the thread: what others do on the machine does not count. */
  readonly tdur?: number;
  readonly pid: number;
  readonly tid: number;
  readonly args?: { readonly name?: string };
}

/** Busy time of the page's main thread from frame to frame, ms of its CPU, while something goes on. */
export async function busy(browser: Browser, page: Page, ms: number): Promise<readonly number[]> {
  await browser.startTracing(page, {
    categories: ['toplevel', 'devtools.timeline', 'blink.user_timing', '__metadata'],
  });
  await page.waitForTimeout(ms);
  const text = (await browser.stopTracing()).toString();
  const all = (JSON.parse(text) as { traceEvents: TraceEntry[] }).traceEvents;
  const mains = all.filter((e) => e.name === 'thread_name' && e.args?.name === 'CrRendererMain');
  const tasks = all.filter(
    (e) =>
      e.ph === 'X' &&
      e.name.endsWith('RunTask') &&
      mains.some((m) => m.tid === e.tid && m.pid === e.pid),
  );
  const begins = all.filter((e) => e.name === FRAME_MARK).map((e) => e.ts);
  const first = Math.min(...tasks.map((e) => e.ts));
  const count = Math.floor(ms / FRAME_MS);
  const ticks = Array.from({ length: count }, (_, i) => first + i * FRAME_MS * 1000);
  const starts = (begins.length > 0 ? begins : ticks).sort((a, b) => a - b);
  const bins = starts.map(() => 0);
  for (const { ts, dur = 0, tdur = dur } of tasks) {
    const i = starts.findLastIndex((start) => start <= ts + dur);
    if (i >= 0) bins[i]! += tdur / 1000;
  }
  return bins;
}

/** Waits until the page has fetched and stored its other files, which it does while it is idle. */
export async function untilIdle(page: Page): Promise<void> {
  await page.waitForFunction(
    () => {
      const list = document.getElementById('late-files')!.textContent;
      const { parts } = JSON.parse(list) as { parts: string[] };
      const last = parts.findLast((file) => file.endsWith('.js'))!;
      return [...document.querySelectorAll('link')].some(({ href }) => href.endsWith(last));
    },
    undefined,
    { polling: 500, timeout: 120_000 },
  );
  await page.evaluate(async () => void (await navigator.serviceWorker.ready));
  await page.waitForTimeout(2_000);
}

function percentile(values: readonly number[], share: number): number {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * share))] ?? 0;
}

type Rounds = readonly (readonly number[])[];

export async function rounds(browser: Browser, page: Page): Promise<Rounds> {
  const all: (readonly number[])[] = [];
  while (all.length < ROUNDS) all.push(await busy(browser, page, MEASURE_MS));
  return all;
}

/** Returns the median over rounds of a percentile of frame times. */
export function typical(all: Rounds, share: number): number {
  return median(all.map((frames) => percentile(frames, share)));
}
