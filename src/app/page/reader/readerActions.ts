import { fetchClicked } from '../../base/kit/fetchLate.ts';
import { useArticle } from '../lectures/articleStore.ts';

/** Opens the slide of the selected passage. */
export async function openSlides(): Promise<void> {
  (await fetchClicked(() => import('../lectures/switchReading.ts')))?.showAsSlides();
}

/** Opens the lesson screen with the cluster of the picture. */
export async function openLiveCluster(): Promise<void> {
  // The user may move to another passage while the code loads.
  const { place } = useArticle.getState()!;
  await (await fetchClicked(() => import('./tryPassage.ts')))?.tryPassage(place);
}
