import { expect } from 'vitest';
import type { Action, Place } from '../moveActions.ts';
import { click } from './actions.ts';
import type { Cut, Delay } from './cutWorker.ts';
import { cutWorker, overlap } from './cutWorker.ts';
import { openDatabases } from './databases.ts';
import { editor, editorText, pasteManifest } from './editor.ts';
import { expectId, expectOne } from './expectShown.ts';
import { InProcessWorker } from './InProcessWorker.ts';
import { arrive, entryAt, failToDownload, LINKS, moveTo, namedPlace, traverse } from './moves.ts';
import { openPage, reloadPage } from './openPage.ts';
import { bySelector, nth, only } from './queries.ts';
import type { HistoryEntry } from './TabHistory.ts';
import { PLAIN_TERMINAL } from './terminal.ts';

/** An action of the sequences, or any other. */
type Step = Action | (() => Promise<void>);

const OWN_TEXT = '# my notes';

/** A link to one of these takes the place of an exam. */
const END_EXAM: ReadonlySet<Action> = new Set(['playground', 'lesson', 'next', 'exam'] as const);

/** These bring a lesson back as it was left. A link may begin it again. */
const CONTINUING: ReadonlySet<Step> = new Set(['back', 'forward', 'return', 'reload'] as const);

/** By the place that a URL names, the open items that a reload resumes instead. */
const RESUMED: Partial<Record<Place, readonly Place[]>> = {
  playground: ['lesson', 'exam'],
  lesson: ['exam'],
};

/** What the user has made in their own cluster or in a lesson. */
interface Work {
  /** The name of a ConfigMap, which was created in the terminal. */
  readonly name: string;
  readonly cluster: string;
  /** The line that was typed last in the editor. */
  line: string;
  /** A reload empties every terminal. */
  isInTerminal: boolean;
}

const kubectl = async (line: string) => (await window.kubarium.kubectl(line)).stdout;

async function readCluster(name: string): Promise<string> {
  return (await kubectl('config current-context')) + (await kubectl(`get cm ${name} -o yaml`));
}

// Each page has its own modules.
const loadShell = () => import('../../../app/panels/terminal/pageShell.ts');

async function makeWork(name: string): Promise<Work> {
  const { runInTerminal } = await loadShell();
  await window.kubarium.pause();
  const run = await runInTerminal(`kubectl create configmap ${name}`, new AbortController().signal);
  expect(run).toEqual({ exitCode: 0, stderr: '' });
  return { name, cluster: await readCluster(name), line: '', isInTerminal: true };
}

async function expectWork({ name, cluster, line, isInTerminal }: Work): Promise<void> {
  expect.soft(await readCluster(name), `the cluster with ${name}`).toBe(cluster);
  await expectOne(editorText).toBeInTheDocument();
  expect.soft((only(editorText) as HTMLTextAreaElement).value, 'the file').toContain(line);
  const { entries } = (await loadShell()).useTerminals.getState().shown;
  const output = entries.map(({ text }) => text).join('');
  if (isInTerminal) expect.soft(output, 'the terminal').toContain(`configmap/${name} created`);
}

/** Saved work lists this tab by the title of the lesson in which the user works. */
async function expectListed(): Promise<void> {
  const { listWork } = await import('../../../app/panels/keep/savedWork.ts');
  const nodes = (await kubectl('get nodes -o name')).trim().split('\n').length;
  expect.soft((await listWork())[0]!.contents?.nodes, 'the nodes in Saved work').toBe(nodes);
}

/** Once a lecture has been left, the page must have the rows of the user's own cluster. */
async function refuseLeftRows(): Promise<void> {
  const { useOpenItem } = await import('../../../app/base/item/itemStore.ts');
  const { useCluster } = await import('../../../app/base/stores/clusterStore.ts');
  useOpenItem.subscribe(({ item, lesson }, was) => {
    if (item !== 'playground' || lesson !== 'none' || was.item !== 'slides') return;
    const rows = JSON.stringify(useCluster.getState().objects);
    expect.soft(rows.includes('"mine"'), 'the rows after a lecture').toBe(true);
  });
}

const openLesson = (): string => new URL(location.href).searchParams.get('lesson')!;

async function expectPlace(href: string): Promise<void> {
  const named = namedPlace(href);
  expect([named, ...(RESUMED[named] ?? [])], href).toContain(await arrive());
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
  readonly #own: Work;
  /** By the lesson's ID. */
  readonly #lessons = new Map<string, Work>();
  readonly #typed: string[] = [];
  #exam: number | undefined;
  #lookedUpFrom = '';

  private constructor(own: Work) {
    this.#own = own;
  }

  /** Opens the page, and changes its pace, its cluster and a file that was not in front. */
  static async begin(): Promise<Learner> {
    const { kubarium } = await openPage('/?lang=en&scenario=small', { stored: PLAIN_TERMINAL });
    await kubarium.play(0.1);
    const own = await makeWork('mine');
    await click(nth(0, bySelector('.file-tab > [aria-pressed=false]', editor)));
    await pasteManifest(OWN_TEXT);
    await kubarium.keep();
    await refuseLeftRows();
    return new Learner({ ...own, line: OWN_TEXT });
  }

  /** Takes a step to its end, and waits until the browser has stored the result. */
  async take(step: Step): Promise<void> {
    await this.#begin(step);
    await this.#goOn(step);
  }

  /** Takes the second step before the first has ended, and expects to arrive where the second leads. */
  async hurry(first: Action, second: Action, delay: Delay): Promise<void> {
    let href: string | undefined;
    await overlap(
      delay,
      () => this.#begin(first),
      () => {
        href = second === 'back' ? entryAt(-1) : Reflect.get(LINKS, second);
        return this.#begin(second);
      },
    );
    // Back neither leaves an exam nor begins it again.
    if (href && !(second === 'back' && (storedExam() ?? href.includes('exam='))))
      await expectPlace(new URL(href, location.href).href);
    await this.#goOn(first in LINKS ? first : second);
  }

  async #goOn(step: Step): Promise<void> {
    const place = await arrive();
    if (place === 'lesson' && typeof step === 'string') await this.#work(CONTINUING.has(step));
    await window.kubarium?.keep();
    await InProcessWorker.ofVisit!.store();
    if (place === 'exam') this.#exam ??= storedExam()!;
  }

  async #work(continues: boolean): Promise<void> {
    let work = this.#lessons.get(openLesson());
    if (work && (continues || (await readCluster(work.name)) === work.cluster))
      await expectWork(work);
    else work = await makeWork(`work-${this.#typed.length}`);
    this.#lessons.set(openLesson(), work);
    await this.type();
    work.line = this.#typed.at(-1)!;
    await expectListed();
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
    for (const work of [this.#own, ...this.#lessons.values()]) work.isInTerminal = false;
    await expectPlace(href);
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

  /** Returns to the user's own cluster and to each lesson, and checks all the work. */
  async expectNothingLost(): Promise<void> {
    if (this.#exam) expect(storedExam(), 'the exam').toBe(this.#exam);
    // An exam that has waited unseen is shown first.
    for (let moves = 0; moves < 2 && (await arrive()) !== 'playground'; moves++)
      await moveTo(LINKS.playground);
    expect(await arrive()).toBe('playground');
    await expectOne(editorText).toHaveValue(OWN_TEXT);
    await expectId('button/pace').toHaveTextContent('×0.1');
    await expectWork(this.#own);
    const stored = await storedFiles();
    const lost = this.#typed.filter((line) => !stored.includes(line));
    expect(lost, 'lines that were typed in a lesson').toEqual([]);
    for (const [id, work] of this.#lessons) {
      await moveTo(`?lesson=${id}`, 'return');
      await arrive();
      await expectWork(work);
    }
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
