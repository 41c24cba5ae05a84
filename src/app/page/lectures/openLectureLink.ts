import { useView } from '../../base/stores/viewStore.ts';
import { director } from '../../base/stores/Director.ts';
import { reportFailure } from '../../base/stores/failureStore.ts';
import { send } from '../../base/item/itemStore.ts';
import { queryParameters } from '../../base/link/address.ts';
import { useArticle, closeArticle } from './articleStore.ts';
import { leaveLectureCluster } from './lectureCluster.ts';
import { leaveLecture, openLecture, useOpenLecture } from './lecturePlayer.ts';
import { rememberView } from './liveView.ts';
import type { LinkedLecture } from './findLecture.ts';
import type { Read } from '../../../course/lessons/readDocument.ts';

/** Ends the open lecture, or leaves the cluster of one during which the last visit has ended. */
export async function releaseLecture(): Promise<void> {
  if (useOpenLecture.getState()) return void (await leaveLecture());
  closeArticle();
  const restoreView = rememberView();
  await leaveLectureCluster().catch(reportFailure);
  if (queryParameters(window.location.search).get('paused') === '1') director.pause();
  // The course page is in use before the cluster has started, and a view would take its place.
  if (useView.getState().inPlace !== 'lessons') restoreView();
  void send({ type: 'lectureEnded' });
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
