import { expect } from 'vitest';
import type { Action, Place } from '../moveActions.ts';
import { click } from './actions.ts';
import type { Cut } from './cutWorker.ts';
import { cutWorker } from './cutWorker.ts';
import { openDatabases } from './databases.ts';
import { editor, editorText, pasteManifest } from './editor.ts';
import { expectId, expectOne } from './expectShown.ts';
import { InProcessWorker } from './InProcessWorker.ts';
import { arrive, failToDownload, LINKS, moveTo, namedPlace, traverse } from './moves.ts';
import { openPage, reloadPage } from './openPage.ts';
import { bySelector, nth, only } from './queries.ts';
import type { HistoryEntry } from './TabHistory.ts';
import { PLAIN_TERMINAL } from './terminal.ts';

/** An action of the sequences, or any other. */
type Step = Action | (() => Promise<void>);

const OWN_TEXT = '# my notes';

/** A link to one of these takes the place of an exam. */
const END_EXAM: ReadonlySet<Action> = new Set(['playground', 'lesson', 'exam'] as const);

/** By the place that a URL names, the open items that a reload resumes instead. */
const RESUMED: Partial<Record<Place, readonly Place[]>> = {
  playground: ['lesson', 'exam'],
  lesson: ['exam'],
};

async function readCluster(): Promise<string> {
  const context = await window.kubarium.kubectl('config current-context');
  return context.stdout + (await window.kubarium.kubectl('get configmap mine -o yaml')).stdout;
}

/** Returns when the stored exam began, which tells it from another with the same tasks. */
function storedExam(): number | undefined {
  const [attempt] = JSON.parse(localStorage.getItem('kubarium.attempts.1') ?? '[]');
  return attempt?.lasting.exam?.begun;
}

/** Returns the files of this visit and of all saved work, as one text. */
async function storedFiles(): Promise<string> {
  await window.kubarium.keep();
  const read = await openDatabases();
  const stores = (await read()).get('kubarium-pages')!;
  const [visits, files] = ['visits', 'files'].map((one) => stores.find(({ name }) => name === one));
  const withWork = (visits!.values as { id: string; touched: boolean }[]).filter((v) => v.touched);
  return JSON.stringify(withWork.map(({ id }) => files!.values[files!.keys.indexOf(id)]));
}

/** A user who has work of their own, types in each lesson, and knows what must not be lost. */
export class Learner {
  readonly #cluster: string;
  readonly #typed: string[] = [];
  #exam: number | undefined;
  #lookedUpFrom = '';

  private constructor(cluster: string) {
    this.#cluster = cluster;
  }

  /** Opens the page, and changes its pace, its cluster and a file that was not in front. */
  static async begin(): Promise<Learner> {
    const { kubarium } = await openPage('/?lang=en&scenario=small', { stored: PLAIN_TERMINAL });
    await kubarium.play(0.1);
    await kubarium.pause();
    expect((await kubarium.kubectl('create configmap mine')).exitCode).toBe(0);
    await click(nth(0, bySelector('.file-tab > [aria-pressed=false]', editor)));
    await pasteManifest(OWN_TEXT);
    await kubarium.keep();
    return new Learner(await readCluster());
  }

  /** Takes a step to its end, and waits until the browser has stored the result. */
  async take(step: Step): Promise<void> {
    await this.#begin(step);
    const place = await arrive();
    if (place === 'lesson' && typeof step === 'string') await this.type();
    await window.kubarium?.keep();
    await InProcessWorker.ofVisit!.store();
    if (place === 'exam') this.#exam ??= storedExam()!;
  }

  /** Adds a line to the file in front. */
  async type(): Promise<void> {
    const line = `# line ${this.#typed.length + 1} of the learner`;
    await expectOne(editorText).toBeInTheDocument();
    await pasteManifest(`${(only(editorText) as HTMLTextAreaElement).value}\n${line}\n`);
    this.#typed.push(line);
  }

  /** Reloads the page, and expects the place that its URL names. */
  async reload(begunAt?: HistoryEntry): Promise<void> {
    const { href } = begunAt ?? location;
    await reloadPage(begunAt);
    const named = namedPlace(href);
    expect([named, ...(RESUMED[named] ?? [])], href).toContain(await arrive());
  }

  /**
   * Reloads the page in the middle of a step, or at its end if the cut comes no sooner.
   * @param isBegun The browser has begun the reload before the step, and so loads the URL that it leaves.
   */
  async reloadDuring(step: Step, cut: Cut, isBegun = false): Promise<void> {
    const entry = { href: location.href, state: history.state };
    await cutWorker(cut, () => this.#begin(step).then(arrive));
    await this.reload(isBegun ? entry : undefined);
  }

  /** Returns to the user's own cluster, and checks all the work. */
  async expectNothingLost(): Promise<void> {
    if (this.#exam) expect(storedExam(), 'the exam').toBe(this.#exam);
    // An exam that has waited unseen is shown first.
    for (let moves = 0; moves < 2 && (await arrive()) !== 'playground'; moves++)
      await moveTo(LINKS.playground);
    expect(await arrive()).toBe('playground');
    await expectOne(editorText).toHaveValue(OWN_TEXT);
    await expectId('button/pace').toHaveTextContent('×0.1');
    expect(await readCluster()).toBe(this.#cluster);
    const stored = await storedFiles();
    const lost = this.#typed.filter((line) => !stored.includes(line));
    expect(lost, 'lines that were typed in a lesson').toEqual([]);
  }

  async #begin(step: Step): Promise<void> {
    if (typeof step === 'function') return step();
    if (END_EXAM.has(step)) this.#exam = undefined;
    switch (step) {
      case 'back':
        return traverse(-1);
      case 'forward':
        return traverse(1);
      case 'lookup':
        this.#lookedUpFrom = location.href;
        return moveTo(`${LINKS.article}&step=cluster`, 'lookup');
      case 'return':
        return moveTo(this.#lookedUpFrom, 'return');
      case 'reload':
        return this.reload();
      case 'failedDownload':
        return failToDownload();
      default:
        return moveTo(LINKS[step]);
    }
  }
}
