import { fetchClicked } from '../../../base/kit/fetchLate.ts';
import { readEntry } from '../lecture/lectureList.ts';
import { lectureSource } from './lectureSource.ts';
import { useRecording } from './useRecording.ts';

/** Opens the recorded lecture at a slide, or its handout. */
export async function presentRecording(from: number | 'handout'): Promise<void> {
  const player = await fetchClicked(() => import('../lecture/lecturePlayer.ts'));
  const { recording } = useRecording.getState();
  const read = recording && readEntry(lectureSource(recording));
  if (!player || !read || 'problems' in read) return;
  if (from === 'handout') player.printLecture(read.value);
  else player.openLecture(read.value, { step: from, slide: 0 });
}

/** Opens a copy in the lecture editor. It has its own id, so that further slides do not replace it. */
export async function editRecording(): Promise<void> {
  const editor = await fetchClicked(() => import('../editor/draft.ts'));
  const { recording } = useRecording.getState();
  if (recording) editor?.editLesson(lectureSource({ ...recording, id: `${recording.id}-copy` }));
}
