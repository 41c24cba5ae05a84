import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { Prng } from '../../../src/engine/sim/Prng.ts';
import '../fixtures/kubarium.ts';
import type { Sight, Target } from './checks.ts';
import { IN_PAGE } from './checks.ts';

const SIZES = [
  [1366, 768],
  [1280, 720],
  [1024, 768],
  [1600, 900],
  [820, 1100],
  [390, 844],
] as const;

/** The scenarios at which walks begin, each with the templates that are applied. */
const STARTS = [
  ['default'],
  ['small'],
  ['default', 'deployment', 'service'],
  ['small', 'shop'],
  ['small', 'bad-image', 'too-large'],
  ['small', 'daemonset', 'crash'],
] as const;

const template = (name: string): string =>
  readFileSync(
    new URL(`../../../src/course/scenarios/templates/${name}.yaml`, import.meta.url),
    'utf8',
  );

const ids = (...names: readonly string[]): string =>
  names.map((name) => `[data-id${name.endsWith('/') ? '^' : ''}="${name}"]`).join();

/** Presses one of the controls that match, and then one for each further selector. */
interface Move {
  readonly weight: number;
  readonly presses: readonly string[];
}

const move = (weight: number, ...presses: readonly string[]): Move => ({ weight, presses });

const LESSONS = ids('button/lessons-page', 'tab/lessons');
const STEP = ids('button/step');

const MOVES: readonly Move[] = [
  move(6, ids('tab/cluster', 'tab/application', 'tab/traffic-view')),
  move(5, '[role=tab][aria-selected=false]'),
  move(2, ids('button/look-inside', 'button/job', 'button/editor', 'button/show-map', 'history/')),
  move(2, ids('switch/details')),
  move(3, ids('button/settings'), '.settings nav button'),
  move(1, ids('button/settings'), ids('button/present'), ids('present/screen')),
  move(2, LESSONS, ids('chapter/'), `.course-items ${ids('lesson/')}`),
  move(
    1,
    LESSONS,
    ids('lessons/index', 'lessons/progress', 'lessons/test', 'button/teach', 'course/chapters'),
  ),
  move(
    4,
    ids(
      'lesson/hint',
      'lesson/menu',
      'lesson/causes',
      'lesson/option',
      'button/more-controls',
      'lesson/leave',
      'button/my-cluster',
    ),
  ),
  move(2, ids('button/undo', 'button/redo')),
  move(2, ids('button/present'), ids('present/screen')),
  move(6, ids('button/leave')),
  move(2, ids('button/language'), `${ids('language/')}[aria-checked=false]`),
  move(2, ids('button/apply'), STEP, STEP),
  move(2, ids('button/step', 'button/step-back')),
  move(3, `${ids('Pod/', 'Node/', 'Deployment/', 'Service/')}, [data-part]`),
  move(6, ids('button/watch-scheduling', 'button/why', 'button/scene-even', 'button/next-problem')),
  move(
    3,
    ids('button/send', 'button/visit', 'button/start', 'button/race', 'remedy/', 'fix/', 'offer/'),
  ),
];

const FIRST_PRESSES = MOVES.map((m) => m.presses[0]!);
const KEYS_WEIGHT = 6;

/** A seeded random walk through the page. Its clock is paused between the steps. */
export class Walk {
  /** What was done so far. */
  readonly steps: string[] = [];
  readonly #page: Page;
  readonly #random: Prng;
  #sight: Sight = { faults: [], targets: [] };

  constructor(page: Page, seed: number) {
    this.#page = page;
    this.#random = new Prng(seed);
  }

  /** Opens the page at a size, in a language and with a cluster. */
  async begin(): Promise<void> {
    await this.#resize();
    const look = `lang=${this.#pick(['en', 'ko'])}&details=${this.#pick([0, 0, 1])}`;
    const [scenario, ...templates] = this.#pick(STARTS);
    const address = `/?${look}&paused=1&scenario=${scenario}`;
    this.steps.push(address, ...templates);
    await this.#page.goto(address);
    await this.#page.waitForFunction(() => window.kubarium !== undefined);
    await this.#page.evaluate(async (texts) => {
      await window.kubarium.ready;
      for (const text of texts) await window.kubarium.apply(text);
      if (texts.length > 0) await window.kubarium.advance('15s');
    }, templates.map(template));
  }

  /** Returns what is wrong on the page. */
  async check(): Promise<readonly string[]> {
    this.#sight = await this.#look(FIRST_PRESSES);
    return this.#sight.faults;
  }

  /** Makes one of the moves that were possible at the last check. */
  async step(): Promise<void> {
    const possible = MOVES.flatMap(({ weight }, i) =>
      this.#sight.targets[i]!.length > 0 ? Array<number>(weight).fill(i) : [],
    );
    const chosen = possible[this.#random.int(possible.length + KEYS_WEIGHT)];
    if (chosen === undefined) return this.#stepWithoutMouse();
    await this.#press(this.#sight.targets[chosen]!);
    for (const selector of MOVES[chosen]!.presses.slice(1))
      await this.#press((await this.#look([selector])).targets[0]!);
  }

  async #stepWithoutMouse(): Promise<void> {
    const what = this.#pick(['resize', 'resize', 'resize', 'Escape', 'advance 5s']);
    if (what === 'resize') return this.#resize();
    this.steps.push(what);
    if (what === 'Escape') await this.#page.keyboard.press(what);
    else await this.#page.evaluate(() => window.kubarium.advance('5s'));
  }

  #look(selectors: readonly string[]): Promise<Sight> {
    return this.#page.evaluate(`${IN_PAGE}(${JSON.stringify(selectors)})`);
  }

  async #press(targets: readonly Target[]): Promise<void> {
    if (targets.length === 0) return;
    const { name, x, y } = this.#pick(targets);
    this.steps.push(name);
    await this.#page.mouse.click(x, y);
  }

  async #resize(): Promise<void> {
    const [width, height] = this.#pick(SIZES);
    this.steps.push(`${width}×${height}`);
    await this.#page.setViewportSize({ width, height });
  }

  #pick<T>(items: readonly T[]): T {
    return items[this.#random.int(items.length)]!;
  }
}
