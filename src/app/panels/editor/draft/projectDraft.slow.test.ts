import { afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { scenarioConfig } from '../../../../course/scenarios/scenarios.ts';
import { connectSession } from '../../../../tooling/testing/connectSession.ts';
import { HandClock } from '../../../../tooling/testing/HandClock.ts';
import { LessonWorld } from '../../../../tooling/testing/LessonWorld.ts';
import { pageClock } from '../../../base/kit/pageClock.ts';
import type { Translate } from '../../../base/kit/translate.ts';
import { automation } from '../../../base/session/automation.ts';
import { forgetOrigins } from '../../../base/session/origins.ts';
import { session } from '../../../base/session/session.ts';
import { endDraft, shownDraft, useDraft } from '../../../base/stores/draftStore.ts';
import {
  activateFile,
  activeFile,
  setText,
  useEditor,
  writeFile,
} from '../../../base/stores/editorStore.ts';
import { setEarlierTexts, useLeftovers } from '../../../base/stores/leftoverStore.ts';
import { setProject } from '../../../base/stores/lessonStore.ts';
import { setSituations } from '../../../base/stores/permissions.ts';
import { rejectionsIn } from '../../../base/stores/rejections.ts';
import { showView } from '../../../base/stores/viewStore.ts';
import { applyActive } from '../apply/applying.ts';
import { sendManifest } from '../apply/applyManifest.ts';
import { recreateObject } from '../change/applyChange.ts';
import type { CheckedText } from '../diagnostics/followText.ts';
import { filesBehind, followText } from '../diagnostics/followText.ts';
import { listDiagnostics } from '../diagnostics/listDiagnostics.ts';
import { createFile, renamePath } from '../files/nameFiles.ts';
import { moveIntoProject, outsideProject } from '../files/outsideProject.ts';
import { pathForDropped } from '../files/projectFolder.ts';
import { fileNames } from '../opening/fileContents.ts';
import { deletePath } from '../opening/putFiles.ts';
import { useUnapplied } from '../text/unapplied.ts';
import { useDraftDetails } from './draftDetails.ts';
import { draftDiagnostics } from './draftDiagnostics.ts';
import { DraftFollower } from './DraftFollower.ts';
import { draftSentence } from './draftSentence.ts';
import { followFiles } from './followFiles.ts';
import { storedNow } from './storedNow.ts';

setSituations({ embed: true });
// No draft may count as slow on a busy machine.
vi.spyOn(performance, 'now').mockReturnValue(0);
const clock = new HandClock();
pageClock.inject(clock);
connectSession(new LessonWorld());

const t = ((key: string, params?: object) =>
  [key, ...Object.values({ ...params })].filter(Boolean).join(' | ')) as Translate<'draft'>;

let empty: Uint8Array;
let checked: CheckedText;
let stops: readonly (() => void)[];

beforeAll(async () => {
  await session.order({ ask: 'start', config: scenarioConfig('small', 1), paused: true });
  empty = await automation.snapshot();
}, 60_000);
beforeEach(async () => {
  await automation.restore(empty);
  setProject('shop');
  useEditor.setState({
    files: [{ id: 1, name: 'shop/web.yaml', text: '' }],
    active: 1,
    verdicts: {},
  });
  showView('application');
  const follower = new DraftFollower(clock);
  const stopChecks = followText(clock, (next) => follower.take((checked = next)));
  stops = [
    stopChecks,
    followFiles(),
    () => follower.stop(),
    endDraft,
    forgetOrigins,
    () => setEarlierTexts([]),
  ];
});
afterEach(() => stops.forEach((stop) => stop()));

async function settle(): Promise<void> {
  await vi.dynamicImportSettled();
  clock.pass(900);
  await vi.dynamicImportSettled();
}

async function edit(text: string): Promise<void> {
  setText(useEditor.getState().active, text);
  await settle();
}

const draft = () => shownDraft(useDraft.getState());
const caption = () => draftSentence(useDraftDetails.getState()!, draft()!, t);
const errors = () => rejectionsIn(useEditor.getState());

function findings() {
  const details = useDraftDetails.getState()!;
  const around = { present: [], others: [], absent: [], t, language: 'en' } as const;
  return draftDiagnostics({ checked, details, problems: draft()!.problems, ...around }).draft!;
}

const head = (kind: string): string => `apiVersion: v1\nkind: ${kind}\nmetadata:\n  name: web\n`;
const POD = `${head('Pod')}  labels:\n    app: web\nspec:\n  containers:\n  - name: web\n    image: nginx:1.27\n`;
const SERVICE = `${head('Service')}spec:\n  selector:\n    app: web\n  ports:\n  - port: 80\n`;
const config = (from: string): string => `${head('ConfigMap')}data:\n  from: ${from}\n`;

describe("a writing lesson's folder", { timeout: 60_000 }, () => {
  it('is drafted and applied by the rules of kubectl, whichever file is in front', async () => {
    writeFile('shop/z.yml', config('last'));
    writeFile('shop/b.yaml', config('first'));
    writeFile('shop/a.json', '{"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "web"}}');
    writeFile('shop/blank.yaml', '# Later\n---\n');
    for (const name of ['shop/old/a.yaml', 'shop/service.txt', 'service.yaml'])
      writeFile(name, SERVICE);
    await edit(POD);
    const shown = draft();
    const kinds = useDraftDetails.getState()!.run.applied.map(({ after }) => after?.kind);
    expect(kinds).toEqual(['Secret', 'ConfigMap', 'Pod', 'ConfigMap']);
    activateFile(writeFile('service.yaml', SERVICE));
    await settle();
    expect(draft()).toBe(shown);
    expect(await applyActive()).toBe(true);
    await session.order({ ask: 'advance', us: 60e6 });
    expect((await session.order({ ask: 'application' })).facts).toEqual(shown!.facts);
    const key = 'ConfigMap/default/web';
    expect((await storedNow([key]))[key]).toMatchObject({ data: { from: 'last' } });
  });

  it('has an error while it is all blank', async () => {
    expect(await applyActive()).toBe(false);
    expect(errors()).toMatchObject([{ message: 'error: no objects passed to apply' }]);
    writeFile('shop/pod.yaml', POD);
    await applyActive();
    expect(errors()).toEqual([]);
  });

  it('places and repairs a problem in a file that is not in front', async () => {
    const wrong = SERVICE.replace('app: web', 'app: wbe');
    writeFile('shop/z.yaml', wrong);
    await edit(POD);
    expect(useUnapplied.getState().files).toHaveLength(2);
    const { file, line, repair } = findings().problems[0]!;
    expect([file, line]).toEqual(['shop/z.yaml', 7]);
    expect(repair?.do === 'edit' && [repair.file, repair.edited(wrong)]).toEqual([file, SERVICE]);
  });

  it('names an unreadable file, and applies the others', async () => {
    const file = 'shop/a.yaml';
    writeFile(file, SERVICE.replace('  ports', '   ports'));
    await edit(POD);
    expect(caption()).toBe('waiting.file | 8 | a.yaml');
    const behind = filesBehind(checked).map((one) => ({ ...one.file, advice: one.mistakes }));
    const rest = { typed: 8, advice: [], rejections: [], fromCluster: [], problemCount: 0 };
    expect(listDiagnostics({ ...checked.file, behind, ...rest }, 'all', 'en')).toMatchObject([
      { file, line: 8, repair: { file } },
    ]);
    expect(await applyActive()).toBe(false);
    expect(activeFile(useEditor.getState()).name).toBe(file);
    expect(useEditor.getState().verdicts[1]).toMatchObject([{ verb: 'created' }]);
  });

  it('offers to create an object again for an immutable field', async () => {
    await sendManifest(POD, 1, {});
    writeFile('shop/a.yaml', SERVICE);
    const text = `${POD}    workingDir: /tmp\n`;
    await edit(text);
    const object = 'Pod/default/web';
    expect(findings().rejections).toMatchObject([
      { file: 'shop/web.yaml', recreate: { object, text } },
    ]);
    expect(await recreateObject(text, object)).toBe(true);
    await settle();
    expect(useUnapplied.getState().files).toEqual([]);
  });

  it("counts the lesson's own Apply, and keeps its objects apart from the user's", async () => {
    await applyActive();
    writeFile('shop/web.yaml', POD);
    await sendManifest(POD, 1, {});
    await settle();
    expect([draft(), useUnapplied.getState().files, errors()]).toEqual([undefined, [], []]);
    await edit(SERVICE);
    expect(useLeftovers.getState()).toEqual(['Pod/default/web']);
    setProject('');
    expect(draft()).toBeUndefined();
    await edit('');
    expect(useLeftovers.getState()).toEqual([]);
  });

  it('knows an object that left its file before the editor was there', async () => {
    await sendManifest(`${POD}---\n${config('steps')}`, 2, {});
    setEarlierTexts([POD]);
    await settle();
    expect(useLeftovers.getState()).toEqual(['Pod/default/web']);
  });

  it('takes new, renamed and dropped files, and never runs out of them', () => {
    expect(createFile('db')).toEqual({ path: 'shop/db.yaml' });
    expect(['', 'web', '..'].map(createFile)).toEqual(
      ['empty', 'taken', 'invalid'].map((problem) => ({ problem })),
    );
    expect(renamePath('shop/db.yaml', 'cart.yml')).toEqual({ path: 'shop/cart.yml' });
    expect(['a.yaml', 'mine/shop/b.yaml', 'blog/c.yaml', 'README.md'].map(pathForDropped)).toEqual([
      'shop/a.yaml',
      'shop/b.yaml',
      'blog/c.yaml',
      'README.md',
    ]);
    const undo = deletePath('shop/');
    expect(fileNames()).toEqual(['shop/new.yaml']);
    undo();
    expect(fileNames()).toEqual(['shop/web.yaml', 'shop/cart.yml']);
  });

  it('keeps its own name, and lets a file be taken out on purpose', () => {
    expect(renamePath('shop/', 'store')).toEqual({ problem: 'project' });
    writeFile('shop/old.yaml', POD);
    expect(renamePath('shop/old.yaml', 'old.txt')).toEqual({ path: 'shop/old.txt' });
    expect(renamePath('shop/old.txt', 'blog/old.yaml')).toEqual({ path: 'blog/old.yaml' });
    expect(outsideProject(useEditor.getState())).toBeUndefined();
  });

  it('gets a missing object beside its user, and not in a file outside', async () => {
    const spec = {
      serviceAccountName: 'clerk',
      containers: [{ name: 'web', image: 'nginx:1.27' }],
    };
    const template = JSON.stringify({ metadata: { labels: { app: 'web' } }, spec });
    await edit(
      `${head('Deployment').replace('v1', 'apps/v1')}spec:\n  selector: {matchLabels: {app: web}}\n  template: ${template}\n`,
    );
    activateFile(writeFile('notes.yaml', ''));
    await settle();
    const { repair } = findings().problems[0]!;
    if (repair?.do === 'act') repair.act();
    expect(
      useEditor.getState().files.map(({ text }) => text.includes('kind: ServiceAccount')),
    ).toEqual([true, false]);
  });

  it('takes in a file from outside, in place of a blank one only', async () => {
    for (const text of [POD, SERVICE]) {
      writeFile('web.yaml', text);
      moveIntoProject(outsideProject(useEditor.getState())!);
      await settle();
    }
    expect(fileNames()).toEqual(['shop/web.yaml', 'shop/web-2.yaml']);
    expect(caption()).toBe('would.create | two | Service web | Pod web');
  });
});
