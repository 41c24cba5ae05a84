import { expect, it, vi } from 'vitest';
import { editLesson, setDraft, useDraft } from './draft.ts';

vi.mock('../catalogue.ts', () => ({ showIndex: () => undefined }));

it('stores only what was typed, and offers it again when another lesson replaces it', () => {
  const items = new Map<string, string>();
  const localStorage = { getItem: items.get.bind(items), setItem: items.set.bind(items) };
  vi.stubGlobal('window', { localStorage });
  setDraft('mine');
  editLesson();
  expect(useDraft.getState()).toEqual({ open: true, text: 'mine', replaced: undefined });
  editLesson('another');
  expect(useDraft.getState()).toEqual({ open: true, text: 'another', replaced: 'mine' });
  expect([...items]).toEqual([['kubarium.draft.1', 'mine']]);
  editLesson('mine');
  expect(useDraft.getState().replaced).toBeUndefined();
});
