import { useView } from '../../base/stores/viewStore.ts';
import { director } from '../../base/stores/Director.ts';
import { reportFailure } from '../../base/stores/failureStore.ts';
import { setLectureMode } from '../../base/stores/lectureMode.ts';
import { namesArticle, queryParameters } from '../../base/link/address.ts';
import { fetchClicked } from '../../base/kit/fetchLate.ts';
import { openArticle, useArticle } from './articleStore.ts';
import { findLecture } from './findLecture.ts';
import { leaveLectureCluster } from './lectureCluster.ts';
import { leaveLecture, openLecture, useOpenLecture } from './lecturePlayer.ts';
import { rememberView } from './liveView.ts';

/** The URL is already that of the next visit, so it stays as it is and decides what is shown. */
async function leaveEarlierLecture(query: URLSearchParams): Promise<void> {
  const restoreView = rememberView();
  await leaveLectureCluster().catch(reportFailure);
  if (query.get('paused') === '1') director.pause();
  // The course page is in use before the cluster has started, and a view would take its place.
  if (useView.getState().inPlace !== 'lessons') restoreView();
  setLectureMode('off');
}

/** Follows `?lecture=`, `#lecture=CODE` and `step=`. Without a lecture, leaves the cluster of an earlier one. */
export async function openLectureLink(): Promise<void> {
  const article = useArticle.getState();
  // Its text has appeared first, and the reader may have moved on.
  if (article && !useOpenLecture.getState()) return openLecture(article.entry, article.place);
  const found = await fetchClicked(() => findLecture(window.location));
  if (!found) return leaveEarlierLecture(queryParameters(window.location.search));
  if ('value' in found) {
    const { entry, place } = found.value;
    if (namesArticle(window.location)) openArticle(entry, place);
    return openLecture(entry, place);
  }
  await leaveLecture();
  const { showIndex, showProblems } = await import('../curriculum/coursePage.ts');
  showProblems(found);
  showIndex('lectures');
}
