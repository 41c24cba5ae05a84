import { readFileSync } from 'node:fs';
import { beforeEach, expect, it, vi } from 'vitest';
import { stubBrowserStorage } from '../../../tooling/testing/stubBrowserStorage.ts';
import { HandClock } from '../../../tooling/testing/HandClock.ts';
import { readRecording } from './readRecording.ts';
import { hasMoment } from './Recording.ts';

vi.mock('../curriculum/coursePage.ts', () => ({ showIndex: vi.fn(), showProblems: vi.fn() }));
vi.mock('../lectures/lecturePlayer.ts', () => ({ openLecture: vi.fn() }));
vi.mock('../../../course/scenarios/lectures/core-concepts.yaml?raw', () => ({ default: '' }));
vi.mock('../../../course/scenarios/lectures/running-apps.yaml?raw', () => ({ default: '' }));
vi.setConfig({ testTimeout: 60_000 });

const sample = (name: string): string =>
  readFileSync(new URL(`../../../../e2e/recordings/released/${name}`, import.meta.url), 'utf8');

const STORED = sample('1.1.0.recording.json');
const TYPED_KEY = 'kubarium.recordingTexts.1';
const TITLE = { kind: 'title', title: 'Probes', text: '' } as const;
let browser: ReturnType<typeof stubBrowserStorage>;
let tabs: { storeDocuments: () => Promise<boolean> }[];

beforeEach(() => {
  browser = stubBrowserStorage({ 'kubarium.recording.1': STORED });
  tabs = [];
});

async function openTab() {
  for (const tab of tabs) await tab.storeDocuments();
  vi.resetModules();
  const clock = new HandClock();
  (await import('../../base/kit/pageClock.ts')).pageClock.inject(clock);
  const store = {
    ...(await import('./recordingStore.ts')),
    ...(await import('./useRecording.ts')),
    clock,
  };
  const { useLectures } = await import('../lectures/lectureList.ts');
  const { openLectureFiles } = await import('../lectures/openLectureFiles.ts');
  const documents = {
    ...(await import('../../base/documents/documents.ts')),
    ...(await import('../../base/documents/importDocuments.ts')),
    ...(await import('../../base/documents/chooseCopy.ts')),
  };
  await (await import('../../base/documents/loadDocuments.ts')).loadDocuments();
  tabs.push(documents);
  const recording = store.useRecording.getState().recording!;
  return { ...store, ...documents, recording, openLectureFiles, lectures: useLectures.getState };
}

const storedTitles = async () => (await openTab()).lectures().map(({ lecture }) => lecture.title);

it('reads the whole recording that 1.1.0 stored', async () => {
  expect((await openTab()).recording).toMatchObject(readRecording(STORED)!);
});

it('gives a late thumbnail to a slide and its copy, without a step for Undo', async () => {
  const tab = await openTab();
  const thumbnail = 'data:image/webp;base64,late';
  const count = ({ slides } = tab.currentRecording()) =>
    slides.filter((slide) => hasMoment(slide) && slide.thumbnail === thumbnail).length;
  tab.duplicateSlide('slide-1');
  tab.attachThumbnails(tab.recording.slides.find(hasMoment)!, { thumbnail });
  expect(count((await openTab()).recording)).toBe(2);
  tab.undo();
  expect(count()).toBe(1);
});

it('gives a slide its thumbnail after another tab has saved notes', async () => {
  const [tab, other] = [await openTab(), await openTab()];
  const moment = tab.recording.slides.find(hasMoment)!;
  other.editSlide('slide-2', { notes: 'Ask first.' });
  other.clock.pass(5000);
  await other.storeDocuments();
  await tab.readDocuments();
  tab.attachThumbnails(moment, { thumbnail: 'data:image/webp;base64,late' });
  expect((await openTab()).recording.slides.slice(0, 2)).toMatchObject([
    { thumbnail: 'data:image/webp;base64,late' },
    { notes: 'Ask first.' },
  ]);
});

it('keeps a lecture that another tab has finished', async () => {
  const [first, second] = [await openTab(), await openTab()];
  first.endRecording();
  second.changeRecording((recording) => ({ ...recording, id: 'next', title: 'Week 3' }));
  expect(await storedTitles()).toEqual(['Week 2', 'Week 3']);
});

it('keeps both the recording and an older download of it', async () => {
  const tab = await openTab();
  tab.changeRecording((recording) => ({ ...recording, title: 'Revised' }));
  tab.openLectureFiles({ 'week-2.yaml': sample('1.1.0.lecture.yaml') }, true);
  tab.endRecording();
  expect(await storedTitles()).toEqual(['Week 2', 'Revised']);
});

it('keeps a finished lecture when an older download of it is opened', async () => {
  const tab = await openTab();
  tab.changeRecording((recording) => ({ ...recording, title: 'Revised' }));
  tab.endRecording();
  tab.openLectureFiles({ 'week-2.yaml': sample('1.1.0.lecture.yaml') }, true);
  expect(await storedTitles()).toEqual(['Revised', 'Week 2']);
});

it.each(['slide', 'lecture'])('restores a deleted %s after a reload', async (what) => {
  const tab = await openTab();
  tab.changeRecording((recording) => ({ ...recording }));
  if (what === 'slide') tab.deleteSlide('slide-1');
  else tab.removeLecture(tab.lectures()[0]!);
  const next = await openTab();
  expect(next.recording).not.toEqual(tab.recording);
  next.restoreDocument((await next.listTrash())[0]!);
  if (what === 'slide')
    next.replaceOriginal(next.documentsOf('lecture').find(next.originalOf)!, {});
  expect(next.useRecording.getState().recording).toEqual(tab.recording);
});

it('shows a finished lecture that replaces the one in the strip', async () => {
  const tab = await openTab();
  tab.endRecording();
  const finished = tab.findDocument('lecture', tab.recording.id)!;
  tab.undo();
  tab.changeRecording((recording) => ({ ...recording, title: 'Revised' }));
  tab.replaceOriginal(tab.importDocument(finished), {});
  expect(tab.useRecording.getState().recording?.title).toBe('Week 2');
  expect((await openTab()).recording.title).toBe('Week 2');
});

it('hides the strip while a lecture without a recording has replaced the one in it', async () => {
  const tab = await openTab();
  const { DOCUMENT_ACTIONS } = await import('../course/documentKinds.ts');
  const { setStripOpen, useStripOpen } = await import('./stripOpen.ts');
  const { lectureDocument } = await import('../../base/documents/kinds.ts');
  const { lectureSource } = await import('./lectureSource.ts');
  const { useCopies } = await import('../../base/documents/copyStore.ts');
  setStripOpen(true);
  const source = lectureSource({ ...tab.recording, title: 'From a link' });
  const linked = lectureDocument({ key: tab.recording.id, name: 'From a link' }, source);
  tab.replaceOriginal(tab.importDocument(linked), DOCUMENT_ACTIONS);
  expect(useStripOpen.getState()).toBe(false);
  useCopies.getState().notice!.undo!();
  expect(useStripOpen.getState()).toBe(true);
  expect(tab.useRecording.getState().recording?.title).toBe('Week 2');
});

it('holds an edit while storage is full, and asks before the page is left', async () => {
  const tab = await openTab();
  const makeRoom = browser.fill();
  tab.editSlide('slide-2', { notes: 'Ask first.' });
  tab.clock.pass(5000);
  expect([await tab.storeDocuments(), browser.isAskingToLeave()]).toEqual([false, true]);
  makeRoom();
  expect([await tab.storeDocuments(), browser.isAskingToLeave()]).toEqual([true, false]);
  expect((await openTab()).recording.slides[1]!.notes).toBe('Ask first.');
});

it('refuses an edit that would make the lecture invalid', async () => {
  const tab = await openTab();
  tab.changeRecording((recording) => ({ ...recording }));
  const changes = [
    { title: '', text: ' ' },
    { chapter: ' ' },
    { notes: '${{ pod }}' },
    { notes: 'a\n'.repeat(20_000) },
  ];
  expect(changes.map((change) => tab.editSlide('slide-1', change)?.code)).toEqual([
    'empty',
    'empty',
    'chapterVariable',
    'tooLarge',
  ]);
  expect(tab.renameLecture('')?.code).toBe('empty');
  expect((await openTab()).recording).toEqual(tab.recording);
});

it('undoes and redoes every kind of change, and typing in one step', async () => {
  const tab = await openTab();
  const type = (field: string) => () => {
    for (const text of ['A', 'As', 'Ask']) tab.editSlide('slide-1', { [field]: text });
  };
  const changes = [
    () => tab.moveSlide('slide-1', 2),
    type('notes'),
    type('text'),
    () => tab.editSlide('slide-1', { chapter: 'New' }),
    type('chapter'),
    () => tab.duplicateSlide('slide-1'),
    () => tab.insertSlide(TITLE, 0),
    () => tab.deleteSlide('slide-2'),
    () => tab.renameLecture('Revised'),
    tab.endRecording,
  ];
  const content = () => ({ ...tab.useRecording.getState().recording, added: 0 });
  const versions = [content()];
  for (const change of changes) {
    expect(change()).toBeUndefined();
    versions.push(content());
  }
  for (const version of versions.toReversed()) {
    expect(content()).toEqual(version);
    tab.undo();
  }
  expect((await openTab()).recording.slides).toEqual(tab.recording.slides);
  for (const version of versions) {
    expect(content()).toEqual(version);
    tab.redo();
  }
  expect(await storedTitles()).toEqual(['Revised']);
});

it('gives the id of an undone slide to no other one', async () => {
  const tab = await openTab();
  tab.insertSlide(TITLE, 0);
  tab.undo();
  tab.insertSlide(TITLE, 0);
  expect(tab.currentRecording().slides[0]!.id).toBe('slide-6');
  expect(tab.useRecording.getState().redoable).toEqual([]);
});

it('revises a lecture that was put away, and puts away the other one', async () => {
  const first = await openTab();
  first.endRecording();
  first.changeRecording(() => ({ ...first.recording, id: 'next', title: 'Week 3' }));
  const tab = await openTab();
  tab.reviseLecture(tab.lectures()[0]!);
  expect((await openTab()).recording).toEqual(first.recording);
  expect(tab.lectures().map(tab.isRevisable)).toEqual([true, true]);
  tab.undo();
  expect((await openTab()).recording.title).toBe('Week 3');
});

it('stores only the texts of one slide at a keystroke, and has them after a reload', async () => {
  const tab = await openTab();
  tab.duplicateSlide('slide-2');
  await tab.storeDocuments();
  const documents = tab.useDocuments.getState();
  tab.editSlide('slide-1', { notes: '먼저 질문하기' });
  expect(tab.useDocuments.getState()).toBe(documents);
  expect(browser.local.get(TYPED_KEY)!.match(/slide-\d|data:/g)).toEqual(['slide-1']);
  expect(browser.isAskingToLeave()).toBe(false);
  const next = await openTab();
  expect(next.recording).toEqual(tab.currentRecording());
  expect(next.lectures()[0]!.source).toContain('먼저 질문하기');
});

it.each(['pause', 'focusout'])('writes typed texts into the lecture after a %s', async (end) => {
  const tab = await openTab();
  tab.duplicateSlide('slide-2');
  tab.renameLecture('Revised');
  const left = browser.local.get(TYPED_KEY)!;
  if (end === 'pause') tab.clock.pass(5000);
  else window.dispatchEvent(new Event(end));
  expect(tab.lectures()[0]!.lecture.title).toBe('Revised');
  tab.undo();
  await tab.storeDocuments();
  // Texts that are left behind never replace a later version.
  browser.local.set(TYPED_KEY, left);
  expect(await storedTitles()).toEqual(['Week 2']);
});

it.each(['move', 'type', 'end'] as const)(
  'keeps a note from a closed tab when a tab that was already open goes on to %s',
  async (next) => {
    (await openTab()).duplicateSlide('slide-2');
    const [closed, tab] = [await openTab(), await openTab()];
    closed.editSlide('slide-1', { notes: 'Ask first.' });
    window.dispatchEvent(new Event('focus'));
    const changes = {
      move: () => tab.moveSlide('slide-2', 2),
      type: () => tab.editSlide('slide-2', { notes: 'Then show it.' }),
      end: tab.endRecording,
    };
    changes[next]();
    expect((await openTab()).lectures()[0]!.source).toContain('Ask first.');
  },
);

it('asks before the page is left if full storage has refused a retake', async () => {
  await openTab();
  const tab = await openTab();
  browser.fill();
  tab.changeRecording((recording) => ({ ...recording, title: 'Revised' }), { discards: true });
  expect([await tab.storeDocuments(), browser.isAskingToLeave()]).toEqual([false, true]);
});

it('keeps ten versions from edits in the trash, across reloads, and all other versions', async () => {
  let tab = await openTab();
  tab.duplicateSlide('slide-1');
  tab.removeLecture(tab.lectures()[0]!);
  tab.changeRecording(() => tab.recording);
  for (let n = 1; n <= 13; n++) {
    if (n === 7) tab = await openTab();
    vi.setSystemTime(Date.now() + 1000);
    tab.changeRecording((recording) => ({ ...recording, title: `v${n}` }), { discards: true });
  }
  vi.useRealTimers();
  await tab.storeDocuments();
  // The database works in turns, and old versions are erased after the trash was read.
  await tab.listTrash();
  const names = (await tab.listTrash()).map(({ name }) => name);
  expect(names.join()).toBe('v12,v11,v10,v9,v8,v7,v6,v5,v4,v3,Week 2');
});

it('keeps points, images and prose through a reload, Undo, and the file alone', async () => {
  const image = `data:image/webp;base64,${'UklGR'.padEnd(260_000, 'A')}`;
  const tab = await openTab();
  tab.insertSlide({ kind: 'recap', title: 'Remember', text: '', points: 'One' }, 0);
  tab.insertSlide({ kind: 'figure', title: 'Our rack', text: '', image, alt: '' }, 1);
  const [list = '', photo = ''] = tab.currentRecording().slides.map(({ id }) => id);
  for (const points of [' ', 'a\n'.repeat(7)])
    expect(tab.editSlide(list, { points })).toMatchObject({ code: 'points' });
  tab.editSlide(photo, { image: `${image}BBBB` });
  tab.undo();
  tab.moveSlide(photo, 0);
  tab.editSlide(list, { points: '• One\n\n2. Two' });
  tab.editSlide(photo, { alt: 'Three servers' });
  tab.editSlide('slide-1', { prose: 'Look at the nodes.' });
  const [entry] = (await openTab()).lectures();
  const { recoverRecording } = await import('./recoverRecording.ts');
  expect(recoverRecording(entry!)!.slides.slice(0, 3)).toMatchObject([
    { kind: 'figure', title: 'Our rack', image, alt: 'Three servers' },
    { kind: 'recap', title: 'Remember', points: 'One\nTwo' },
    { kind: 'moment', prose: 'Look at the nodes.' },
  ]);
});
