import { readFileSync } from 'node:fs';
import { beforeEach, expect, it, vi } from 'vitest';
import { slidesOf, withSlide } from './Recording.ts';

vi.mock('../catalogue.ts', () => ({ showIndex: vi.fn(), showProblems: vi.fn() }));
vi.mock('../lecture/lecturePlayer.ts', () => ({ openLecture: vi.fn() }));
vi.mock('../../../../scenarios/lectures/core-concepts.yaml?raw', () => ({ default: '' }));
vi.mock('../../../../scenarios/lectures/running-apps.yaml?raw', () => ({ default: '' }));
vi.setConfig({ testTimeout: 60_000 });

const sample = (name: string): string =>
  readFileSync(new URL(`../../../../../e2e/released/${name}`, import.meta.url), 'utf8');

const STORED = sample('1.1.0.recording.json');
let longest: number;

beforeEach(() => {
  longest = Infinity;
  const items = new Map([['kubarium.recording.1', STORED]]);
  const localStorage = {
    getItem: (key: string) => items.get(key) ?? null,
    removeItem: (key: string) => items.delete(key),
    setItem(key: string, text: string) {
      if (text.length > longest) throw new DOMException('full', 'QuotaExceededError');
      items.set(key, text);
    },
  };
  vi.stubGlobal('window', { localStorage, addEventListener: vi.fn() });
});

async function openTab() {
  vi.resetModules();
  const store = await import('./recordingStore.ts');
  const { useLectures } = await import('../lecture/lectureList.ts');
  const { openLectureFiles } = await import('../lecture/openLectureFiles.ts');
  const recording = store.useRecording.getState().recording!;
  return { ...store, recording, openLectureFiles, lectures: useLectures.getState };
}

const storedTitles = async () => (await openTab()).lectures().map(({ lecture }) => lecture.title);

it('reads the whole recording that 1.1.0 stored', async () => {
  expect((await openTab()).recording).toMatchObject(JSON.parse(STORED) as object);
});

it('keeps a lecture that another tab has finished', async () => {
  const [first, second] = [await openTab(), await openTab()];
  first.endRecording();
  second.saveRecording({ ...second.recording, id: 'next', title: 'Week 3' });
  expect(await storedTitles()).toEqual(['Week 2', 'Week 3']);
});

it('keeps both the recording and an older download of it', async () => {
  const tab = await openTab();
  tab.saveRecording({ ...tab.recording, title: 'Revised' });
  tab.openLectureFiles({ 'week-2.yaml': sample('1.1.0.lecture.yaml') }, true);
  tab.endRecording();
  expect(await storedTitles()).toEqual(['Week 2', 'Revised']);
});

it('gives up thumbnails instead of an edit when storage is full', async () => {
  const tab = await openTab();
  longest = STORED.length;
  tab.saveRecording(withSlide(tab.recording, 'slide-2', { notes: 'Ask first.' }));
  expect(slidesOf((await openTab()).recording)[1]!.notes).toBe('Ask first.');
});

it('refuses an edit that would make the lecture invalid', async () => {
  const tab = await openTab();
  const emptied = withSlide(tab.recording, 'slide-1', { title: '', text: ' ' });
  expect(tab.saveRecording(emptied)?.code).toBe('empty');
  expect((await openTab()).recording).toEqual(tab.recording);
});
