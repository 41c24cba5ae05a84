import { appendFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import type { Figure } from '../../../src/tooling/bench/Figure.ts';
import '../../tests/fixtures/kubarium.ts';

/** Returns a manifest with four Deployments of nginx. */
export function fourDeployments(replicas: number): string {
  const one = (i: number): string => `apiVersion: apps/v1
kind: Deployment
metadata: { name: web-${i} }
spec:
  replicas: ${replicas}
  selector: { matchLabels: { app: web-${i} } }
  template:
    metadata: { labels: { app: web-${i} } }
    spec: { containers: [{ name: web, image: 'nginx:1.27' }] }
`;
  return [0, 1, 2, 3].map(one).join('---\n');
}

/** Runs in the page before its scripts: marks the time at which `kubarium.ready` resolves. */
export function markReady(): void {
  Object.defineProperty(window, 'kubarium', {
    configurable: true,
    set(value: Window['kubarium']) {
      Object.defineProperty(window, 'kubarium', { value, configurable: true });
      void value.ready.then(() => performance.mark('ready'));
    },
  });
}

/** Runs in the page before its scripts: sends a command as soon as `markReady` has made its mark. */
export function markFirstCommand(): void {
  const run = async (): Promise<void> => {
    const { stdout } = await window.kubarium.kubectl('get nodes');
    if (stdout.includes('Ready')) performance.mark('done');
  };
  new PerformanceObserver((marks) => {
    if (marks.getEntriesByName('ready').length > 0) void run();
  }).observe({ type: 'mark' });
}

/** Runs in the page before its scripts: marks the first frame that has an element as `done`. */
export function markShown(selector: string): void {
  new MutationObserver((_, observer) => {
    if (!document.querySelector(selector)) return;
    observer.disconnect();
    requestAnimationFrame(() => performance.mark('done'));
  }).observe(document, { childList: true, subtree: true, attributeFilter: ['aria-busy'] });
}

/** Waits for a mark, and returns its ms since the start of navigation. */
export async function timeOfMark(page: Page, name: string): Promise<number> {
  const time = await page.waitForFunction(
    (mark) => performance.getEntriesByName(mark)[0]?.startTime ?? 0,
    name,
    { polling: 250, timeout: 60_000 },
  );
  return time.jsonValue();
}

/** Resolves after a real time. */
export function wait(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}

/** Appends a figure as one line of JSON to $KUBARIUM_FIGURES, or prints it. */
export function report(f: Figure): void {
  const file = process.env['KUBARIUM_FIGURES'];
  const line = `${JSON.stringify(f)}\n`;
  if (file === undefined) process.stdout.write(line);
  else appendFileSync(file, line);
}
