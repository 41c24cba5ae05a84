import { readFileSync } from 'node:fs';
import type { BrowserContext, Locator, Page } from '@playwright/test';
import { expect } from '@playwright/test';
import fc from 'fast-check';
import { sweep } from '../../../../src/tooling/testing/sweep.ts';
import { dropFiles } from '../../fixtures/dropFiles.ts';
import { SavedWork } from '../../fixtures/SavedWork.ts';
import { TaskStrip } from '../../fixtures/TaskStrip.ts';
import { test } from '../../fixtures/diskTest.ts';
import { startNewCluster, openTeaching } from '../../fixtures/places.ts';

const { link: RUN } = JSON.parse(
  readFileSync(new URL('../../../recordings/released/14ba4a1.json', import.meta.url), 'utf8'),
) as { link: string };

/** A step that hangs fails under its own name. */
const STEP_LIMIT = { timeout: 120_000 };

const PLAIN = '/?lang=en';

const ready = (page: Page): Promise<void> => page.evaluate(() => window.kubarium.ready);
const keep = (page: Page): Promise<void> => page.evaluate(() => window.kubarium.keep());

/** Someone who makes things with numbered names, in one or more tabs. */
class Visitor {
  readonly made: string[] = [];
  readonly #context: BrowserContext;
  page: Page;
  /** The path of the last backup. */
  backup: string | undefined;
  #lines = 0;

  constructor(page: Page) {
    this.#context = page.context();
    this.page = page;
  }

  name(): string {
    this.made.push(`made-${this.made.length}-here`);
    return this.made.at(-1)!;
  }

  /** Runs a line in the terminal, and returns all that the terminal shows. */
  async type(line: string): Promise<string> {
    const { page } = this;
    const field = page.getByRole('textbox', { name: 'Command line' });
    if (!(await field.isVisible())) await page.getByRole('tab', { name: 'Terminal' }).click();
    await field.fill(`${line}; echo end-$((${++this.#lines}))`);
    await field.press('Enter');
    await expect(page.getByRole('log')).toContainText(`end-${this.#lines}`);
    return page.getByRole('log').innerText();
  }

  /** Waits until the page has carried out its URL, and has its lesson if the visit is in one. */
  async settle(): Promise<void> {
    const { page } = this;
    await ready(page);
    await expect(page.locator('[data-id="note/link-step"]')).toHaveCount(0);
    const { stdout } = await page.evaluate(() => window.kubarium.kubectl('config current-context'));
    if (stdout.trim() === 'lesson-lab') await new TaskStrip(page).expectPhase('open');
    await page.evaluate(() => window.kubarium.pause());
  }

  async go(url: string): Promise<void> {
    await this.page.goto('about:blank');
    await this.page.goto(url);
    await this.settle();
  }

  async leaveLesson(): Promise<void> {
    const back = this.page
      .locator('[data-id="button/my-cluster"], [data-id="lesson/leave"]')
      .first();
    if (!(await back.isVisible())) return;
    await back.click();
    await expect
      .poll(async () => this.page.evaluate(() => window.kubarium.kubectl('config get-contexts')))
      .not.toMatchObject({ stdout: expect.stringContaining('lesson-lab') });
    await this.settle();
  }

  async openTab(url: string): Promise<void> {
    this.page = await this.#context.newPage();
    await this.go(url);
  }

  /** Returns the names in the files and objects that this tab reaches. */
  async look(): Promise<readonly string[]> {
    const shown = await this.type('clear; cat *.yaml */*.yaml /tmp/*; kubectl get cm -o name');
    return shown.match(/made-\d+-here/g) ?? [];
  }
}

/** Waits until a run is replayed, and closes the note about it. */
async function closeOutcome(page: Page): Promise<void> {
  const outcome = page.locator('[data-id="note/share"]');
  await expect(outcome).toContainText(/identical to the original|commands were replayed/);
  await outcome.getByRole('button', { name: 'Close' }).click();
}

/** Every lesson and every lecture has the same id, so each could overwrite the one before it. */
const lessonFile = (title: string): string =>
  `id: week\ntitle: ${title}\ntasks: [{ id: a, text: Wait., check: [ready: pod/a], solution: [wait: 1s] }]`;
const lectureFile = (title: string): string =>
  `id: week\ntitle: ${title}\nchapters: [{ title: One, steps: [{ id: a, kind: recap, text: End., points: [End.] }] }]`;

/** Does something in the list of saved work. */
async function inSavedWork(
  visitor: Visitor,
  act: (list: SavedWork) => Promise<unknown>,
): Promise<void> {
  await visitor.leaveLesson();
  const list = new SavedWork(visitor.page);
  await list.show();
  await act(list);
  await list.close();
}

/** Clicks the last of these buttons, if there is one, and waits for the result. */
async function clickLast(list: SavedWork, name: RegExp): Promise<void> {
  const buttons = list.dialog.locator('li:not([aria-current])').getByRole('button', { name });
  if ((await buttons.count()) === 0) return;
  await buttons.last().click();
  await expect(list.dialog.getByRole('status')).toContainText(/^(Moved|Restored)/);
}

const STEPS = {
  async importDocuments(visitor) {
    await visitor.leaveLesson();
    const [lesson, lecture] = [visitor.name(), visitor.name()];
    await dropFiles(visitor.page.locator('body'), [
      ['lesson.yaml', lessonFile(lesson)],
      ['lecture.yaml', lectureFile(lecture)],
    ]);
    await visitor.page.getByRole('heading', { name: lesson }).first().waitFor();
    await openTeaching(visitor.page);
    await visitor.page.getByRole('link', { name: lecture }).waitFor();
    await keep(visitor.page);
    await visitor.go(PLAIN);
  },
  async draft(visitor) {
    await visitor.leaveLesson();
    const { page } = visitor;
    await page.locator('[data-id="button/lessons-page"]').click();
    await openTeaching(page);
    await page.locator('[data-id="lecture/write"]').click();
    await page.getByRole('textbox', { name: 'Lesson file' }).press('ControlOrMeta+a');
    await page.keyboard.insertText(`title: ${visitor.name()}`);
    await keep(page);
    await visitor.go(PLAIN);
  },
  async replaceFile(visitor) {
    await visitor.leaveLesson();
    await visitor.type(`echo '# ${visitor.name()}' >> homework.yaml`);
    await dropFiles(visitor.page.locator('body'), [['homework.yaml', `# ${visitor.name()}`]]);
    await expect.poll(() => visitor.look()).toContain(visitor.made.at(-1));
  },
  async closeFile(visitor) {
    await visitor.leaveLesson();
    const name = visitor.name();
    await dropFiles(visitor.page.locator('body'), [[`${name}.yaml`, `# ${name}`]]);
    await visitor.page.getByRole('button', { name: `Close ${name}.yaml` }).click();
  },
  async deleteFiles(visitor) {
    await visitor.type('rm -f homework.yaml made-*.yaml');
  },
  delete: (visitor) => inSavedWork(visitor, (list) => clickLast(list, /^Delete (?!.*permanently)/)),
  restore: (visitor) => inSavedWork(visitor, (list) => clickLast(list, /^Restore /)),
  backUp: (visitor) =>
    inSavedWork(visitor, async (list) => {
      if (visitor.backup) await list.restoreBackup(visitor.backup);
      visitor.backup = await list.downloadBackup();
    }),
  async edit(visitor) {
    await visitor.type(`echo '# ${visitor.name()}' >> homework.yaml`);
  },
  async drop(visitor) {
    const name = visitor.name();
    await dropFiles(visitor.page.locator('body'), [[`${name}.yaml`, `# ${name}`]]);
    await visitor.page.getByText(`${name}.yaml`).first().waitFor({ state: 'attached' });
  },
  async note(visitor) {
    await visitor.type(`echo ${visitor.name()} >> /tmp/notes`);
  },
  async create(visitor) {
    await visitor.type(`kubectl create configmap ${visitor.name()}`);
  },
  link: (visitor) => visitor.go(`${PLAIN}&scenario=small#template=deployment`),
  async sharedLink(visitor) {
    await visitor.go(PLAIN + RUN);
    await closeOutcome(visitor.page);
  },
  plainUrl: (visitor) => visitor.go(PLAIN),
  async lesson({ page }) {
    const id = page.url().includes('first-pod') ? 'first-deployment' : 'first-pod';
    await page.evaluate((hash) => void (window.location.hash = hash), `lesson=${id}`);
    await page.locator(`[data-id^="task/${id}."][aria-current="true"]`).waitFor();
    await new TaskStrip(page).expectPhase('open');
    await page.evaluate(() => window.kubarium.pause());
  },
  leaveLesson: (visitor) => visitor.leaveLesson(),
  async open(visitor) {
    await visitor.leaveLesson();
    await dropFiles(visitor.page.locator('body'), [['run.kubarium', RUN.slice('#run='.length)]]);
    await closeOutcome(visitor.page);
  },
  async resize(visitor) {
    await visitor.leaveLesson();
    await startNewCluster(visitor.page, 'small');
    await expect(visitor.page).toHaveURL(/scenario=small/);
    await expect
      .poll(() => visitor.page.evaluate(() => window.kubarium.kubectl('get deploy,cm -o name')))
      .toMatchObject({ stdout: 'configmap/kube-root-ca.crt\n' });
  },
  async reload(visitor) {
    await visitor.page.reload();
    await visitor.settle();
  },
  secondTab: (visitor) => visitor.openTab(PLAIN),
  async closeTab(visitor) {
    await visitor.page.close();
    await visitor.openTab(PLAIN);
  },
} satisfies Record<string, (visitor: Visitor) => Promise<void>>;

type Step = keyof typeof STEPS;

const MAKING: readonly Step[] = [
  'edit',
  'drop',
  'note',
  'create',
  'create',
  'importDocuments',
  'draft',
  'replaceFile',
  'closeFile',
];
const MOVING = (Object.keys(STEPS) as Step[]).filter((step) => !MAKING.includes(step));

/** Something is made, and then one to three things happen that could lose it. */
const round = fc
  .tuple(
    fc.constantFrom(...MAKING),
    fc.array(fc.constantFrom(...MOVING), { minLength: 1, maxLength: 3 }),
  )
  .map(([making, moving]) => [making, ...moving]);

/** A few random sequences may miss a kind of document, so this one has them all. */
const EVERY_KIND: readonly (readonly Step[])[] = [
  ['importDocuments', 'backUp', 'importDocuments'],
  ['draft', 'delete', 'restore'],
  ['replaceFile', 'closeFile', 'deleteFiles', 'backUp'],
];

/** `KUBARIUM_SEED` and `KUBARIUM_SEQUENCES` draw others. */
const SEQUENCES = fc.sample(fc.array(round, { minLength: 5, maxLength: 5 }), {
  seed: Number(process.env['KUBARIUM_SEED'] ?? 1),
  numRuns: Number(process.env['KUBARIUM_SEQUENCES'] ?? sweep(3, 0)),
  unbiased: true,
});

/** Returns the names of all documents, and restores each cluster and file in the trash. */
async function lookAtDocuments(visitor: Visitor): Promise<readonly string[]> {
  const [found, trashed]: [string[], string[]] = [[], []];
  await inSavedWork(visitor, async (list) => {
    const isWork = /(Cluster|File) ·/;
    const documents = list
      .section(/^(Lectures|Lessons|Drafts|Trash)/)
      .filter({ hasNotText: isWork });
    found.push(...((await documents.allInnerTexts()).join().match(/made-\d+-here/g) ?? []));
    trashed.push(...(await idsOf(list.section('Trash').filter({ hasText: isWork }))));
  });
  for (const id of trashed) {
    await inSavedWork(visitor, async ({ dialog }) => {
      await dialog.locator(`[data-id="${id}"]`).getByText('Restore').click();
      await expect(dialog.getByRole('status')).toContainText('Restored');
    });
    found.push(...(await visitor.look()));
  }
  return found;
}

const idsOf = (entries: Locator): Promise<string[]> =>
  entries.evaluateAll((all) => all.map((entry) => entry.getAttribute('data-id')!));

/** Opens every entry of the saved work, and returns the names in them. */
async function lookEverywhere(visitor: Visitor): Promise<ReadonlySet<string>> {
  const found = new Set(await lookAtDocuments(visitor));
  const seen = new Set<string>();
  const list = new SavedWork(visitor.page);
  for (;;) {
    if (await new TaskStrip(visitor.page).region.isVisible()) await visitor.leaveLesson();
    for (const name of await visitor.look()) found.add(name);
    await keep(visitor.page);
    await list.show();
    const [open, ...others] = await idsOf(list.section(/^Clusters/));
    seen.add(open!);
    const next = others.find((id) => !seen.has(id));
    if (!next) return found;
    await list.follow(
      list.dialog.locator(`[data-id="${next}"]`).getByText('Open', { exact: true }),
    );
    await visitor.settle();
  }
}

function choosePlainTerminal(): void {
  if (window.location.protocol !== 'about:') localStorage.setItem('kubarium.terminal.plain', '1');
}

for (const [index, rounds] of [EVERY_KIND, ...SEQUENCES].entries()) {
  const steps = rounds.flat();
  test(`all that was made can be reached after sequence ${index + 1}: ${steps.join(', ')}`, async ({
    page,
    context,
    openBrowser,
  }) => {
    test.slow();
    await context.addInitScript(choosePlainTerminal);
    const visitor = new Visitor(page);
    await visitor.go(`${PLAIN}&scenario=small`);
    for (const step of steps) {
      await test.step(step, () => STEPS[step](visitor), STEP_LIMIT);
      await test.step(`store after ${step}`, () => keep(visitor.page), STEP_LIMIT);
    }
    // The first tab is blank, and keeps the browser running.
    for (const tab of context.pages().slice(1)) await tab.close();
    await visitor.openTab(PLAIN);
    // What another browser finds in a backup was also kept in this one.
    await inSavedWork(visitor, async (list) => (visitor.backup = await list.downloadBackup()));
    const elsewhere = new Visitor(await openBrowser('other'));
    await elsewhere.page.addInitScript(choosePlainTerminal);
    await elsewhere.go(`${PLAIN}&scenario=small`);
    await inSavedWork(elsewhere, (list) => list.restoreBackup(visitor.backup!));
    expect([...(await lookEverywhere(elsewhere))].sort()).toEqual([...visitor.made].sort());
    await elsewhere.page.close();
  });
}
