import { beforeEach, expect, it } from 'vitest';
import { activeFile, setText, useEditor } from '../../../base/stores/editorStore.ts';
import { showStory } from '../../../base/stores/playback.ts';
import { rejectionCaption } from '../../../base/stores/rejections.ts';
import { useScene } from '../../../base/stores/sceneStore.ts';
import type { Story } from '../../../base/story/Hop.ts';
import { captionRefusal } from './captionRefusal.ts';

const REFUSED = { ok: false, line: 2, message: 'no matches for kind "pod"' };
const show = (root: number) => showStory({ root, hops: [] } as unknown as Story, 0, 0);
const owner = () => useScene.getState().owner;

beforeEach(() => {
  show(0);
  show(1);
});

it.each([
  ['the next story', () => show(2)],
  ['an edit', () => setText(activeFile(useEditor.getState()).id, 'kind: Pod')],
])('takes the caption from the story before, until %s', (_, act) => {
  captionRefusal([REFUSED], 1);
  expect(owner()).toBe('refusal');
  act();
  expect(owner()).toBe('story');
});

it('leaves the caption to an Apply that has a story', () => {
  captionRefusal([REFUSED], 0);
  expect(owner()).toBe('story');
});

it('takes the caption from the story of the objects that were accepted', () => {
  captionRefusal([REFUSED, { ...REFUSED, ok: true, object: 'Service/default/web' }], 0);
  expect(owner()).toBe('refusal');
});

it('asks to fix no line if only a new object can take the change', () => {
  const rejection = { ...REFUSED, file: 'web.yaml', rejected: 'Pod/default/web' };
  expect(rejectionCaption([rejection]).caption).toBe('editor:rejected.object');
  const recreate = { object: rejection.rejected, text: '' };
  expect(rejectionCaption([{ ...rejection, recreate }]).caption).toBe('editor:rejected.change');
});
