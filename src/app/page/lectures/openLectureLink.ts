import { director } from '../../base/stores/Director.ts';
import { send } from '../../base/item/itemStore.ts';
import { queryParameters } from '../../base/link/address.ts';
import { useArticle, closeArticle } from './articleStore.ts';
import { LECTURE_LOAN } from './lectureCluster.ts';
import { leaveLecture, openLecture, useOpenLecture } from './lecturePlayer.ts';
import { readView } from './liveView.ts';
import type { LinkedLecture } from './findLecture.ts';
import type { Read } from '../../../course/lessons/readDocument.ts';

/** Ends the open lecture, or leaves the cluster of one during which the last visit has ended. */
export async function releaseLecture(): Promise<void> {
  if (useOpenLecture.getState()) return leaveLecture();
  closeArticle();
  LECTURE_LOAN.borrowScreen(readView());
  await send({ type: 'end', loan: LECTURE_LOAN });
  if (queryParameters(window.location.search).get('paused') === '1') director.pause();
}

/** Plays the lecture of a link, or shows why that is not possible. */
export async function openLectureLink(found: Read<LinkedLecture> | undefined): Promise<void> {
  const article = useArticle.getState();
  // Its text has appeared first, and the reader may have moved on.
  if (article && !useOpenLecture.getState()) return openLecture(article.entry, article.place);
  if (!found) return releaseLecture();
  if ('value' in found) return openLecture(found.value.entry, found.value.place);
  await leaveLecture();
  const { showIndex, showProblems } = await import('../curriculum/coursePage.ts');
  showProblems(found);
  showIndex('lectures');
}
