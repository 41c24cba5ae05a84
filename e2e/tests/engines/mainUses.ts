import { writeFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { StaticHost } from '../fixtures/StaticHost.ts';
import { ALL_WORK, findWork, LARGE_FILE, saveWork } from './savedWork.ts';
import type { Tab } from './Tab.ts';
import { Visitor, watchedFile } from './Visitor.ts';

/** A laptop's window is much shorter than its screen. */
export const WINDOWS = { wide: { width: 1366, height: 641 }, narrow: { width: 390, height: 844 } };

const POD = `apiVersion: v1
kind: Pod
metadata:
  name: pasted
spec:
  containers:
    - name: web
      image: httpd:2.4
`;

const id = (name: string): string => `[data-id="${name}"]`;

async function pasteAndWatch(visitor: Visitor): Promise<void> {
  await visitor.open('lang=en&pace=10&details=0&scenario=small');
  await visitor.sees(id('Node/worker-1'));
  await visitor.click(id('button/apply'));
  await visitor.click(id('offer/request'));
  await visitor.sees('.application .request-stops', /nginx/);
  await visitor.sees(id('caption'), /It came from nginx/);
  await visitor.click(id('button/scene-link'));
  await visitor.sees(id('path/hops'), /ClusterIP of nginx/);
  await visitor.click(id('tab/cluster'));
  await visitor.click('.offer-close');

  await visitor.copy(POD);
  await visitor.click('.editor-text');
  await visitor.sees('.monaco-editor.focused, .stacked.editing');
  await visitor.paste();
  await visitor.sees('.editor-text', /httpd/);
  await visitor.click(id('button/apply'));
  await visitor.sees(`${id('Pod/default/pasted')}[aria-label*=Running]`);
}

async function compareModes(visitor: Visitor): Promise<void> {
  await visitor.open('lang=en&details=0&scenario=small&seed=1');
  await visitor.click(id('tab/traffic-view'));
  await visitor.click(id('button/add-example'));
  await visitor.sees(id('mode/iptables'), /\d µs/);
  for (const mode of ['userspace', 'ipvs', 'nftables']) {
    await visitor.click(id(`mode/${mode}`));
    await visitor.sees(id(`mode/${mode}`), /\d µs/);
  }
  await visitor.click(`${id('mode/equal')} button`);
  await visitor.click(id('button/race-all'));
  await visitor.sees(id('caption'), /With 30\s000 Services, iptables takes 2\.\d times as long/);
}

async function pageThroughLecture(visitor: Visitor, isWhole: boolean): Promise<void> {
  await visitor.open('lang=ko&lecture=running-apps');
  const slides = new Set<string>();
  for (let slide = ''; isWhole ? slide !== 'recap.1' : slides.size < 4; slides.add(slide)) {
    if (slide !== '') await visitor.tab.press('PageDown');
    const next = `${id('lecture')}[aria-busy=false]:not([data-step="${slide}"])`;
    await visitor.sees(`${next} h1`, /[가-힣]/);
    slide = await visitor.call(
      (s) => document.querySelector(s)!.getAttribute('data-step')!,
      id('lecture'),
    );
  }
  if (isWhole) expect(slides.size).toBeGreaterThan(25);
}

async function seesWork(visitor: Visitor): Promise<void> {
  await visitor.sees(id('note/keep'), /was restored/);
  await visitor.sees(`${id('Pod/default/pasted')}[aria-label*=Running]`);
  expect(await visitor.call(findWork)).toEqual(ALL_WORK);
}

async function reload(visitor: Visitor): Promise<void> {
  await visitor.tab.reload();
  await seesWork(visitor);
}

async function restart(visitor: Visitor): Promise<void> {
  await visitor.call(async () => void (await navigator.serviceWorker.ready));
  await visitor.tab.restart?.();
  await visitor.open('lang=en');
  await seesWork(visitor);
  expect(await visitor.call(() => navigator.serviceWorker.controller !== null)).toBe(true);
}

type Use = (visitor: Visitor) => Promise<void>;

interface Walk {
  readonly isWholeLecture?: boolean;
  readonly moreUses?: Readonly<Record<string, Use>>;
}

/** Does the three main uses, finds the work after a reload and a restart, and closes the browser. */
export async function walkMainUses(
  tab: Tab,
  { isWholeLecture = false, moreUses }: Walk = {},
): Promise<void> {
  const uses: Record<string, Use> = {
    compareModes,
    lecture: (visitor) => pageThroughLecture(visitor, isWholeLecture),
    pasteAndWatch,
    save: (visitor) => visitor.call(saveWork, LARGE_FILE),
    reload,
    restart,
    ...moreUses,
  };
  const host = new StaticHost({ isCached: true });
  host.read = watchedFile;
  try {
    const visitor = new Visitor(tab, await host.start());
    for (const [name, use] of Object.entries(uses)) {
      await test.step(name, () => use(visitor));
      writeFileSync(test.info().outputPath(`${name}.png`), await tab.picture());
      expect(await tab.evaluate('window.errors'), name).toEqual([]);
      expect(tab.errors ?? [], name).toEqual([]);
    }
  } catch (error) {
    // A crashed browser returns no screenshot; the test's error reports the crash.
    const picture = await tab.picture().catch(() => undefined);
    if (picture) writeFileSync(test.info().outputPath('failure.png'), picture);
    throw error;
  } finally {
    await tab.close();
    host.stop();
  }
}
