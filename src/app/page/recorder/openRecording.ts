import { fetchClicked } from '../../base/kit/fetchLate.ts';
import { readEntry } from '../lectures/lectureList.ts';
import { finishAdding } from './addSlide.ts';
import { lectureSource } from './lectureSource.ts';
import { beginRetake } from './retaking.ts';
import { useRecording } from './useRecording.ts';

async function loadPlayer() {
  const player = await fetchClicked(() => import('../lectures/lecturePlayer.ts'));
  await finishAdding();
  const { recording } = useRecording.getState();
  const read = recording && readEntry(lectureSource(recording));
  return player && read && 'value' in read ? { player, recording, entry: read.value } : undefined;
}

/** Opens the recorded lecture at a slide, or its handout. */
export async function presentRecording(from: number | 'handout'): Promise<void> {
  const loaded = await loadPlayer();
  if (!loaded) return;
  if (from === 'handout') loaded.player.printLecture(loaded.entry);
  else loaded.player.openLecture(loaded.entry, { step: from, slide: 0 });
}

/** Opens a slide's moment and view for a retake. The teacher's cluster waits in its own profile. */
export async function revisitSlide(id: string): Promise<void> {
  const loaded = await loadPlayer();
  const step = loaded?.recording.slides.findIndex((slide) => slide.id === id) ?? -1;
  if (!loaded || step < 0) return;
  loaded.player.openLecture(loaded.entry, { step, slide: 0 });
  await beginRetake(id, () => loaded.player.goLive({ paused: true }));
}

/** Opens a copy in the lecture editor. It has its own id, so that further slides do not replace it. */
export async function editRecording(): Promise<void> {
  const editor = await fetchClicked(() => import('../curriculum/draft/draft.ts'));
  await finishAdding();
  const { recording } = useRecording.getState();
  if (recording) editor?.editLesson(lectureSource({ ...recording, id: `${recording.id}-copy` }));
}
