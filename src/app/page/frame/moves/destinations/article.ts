import { fetchClicked, fetchLate, useRetries } from '../../../../base/kit/fetchLate.ts';
import { session } from '../../../../base/session/session.ts';
import { openArticle } from '../../../lectures/articleStore.ts';
import { findLecture } from '../../../lectures/findLecture.ts';
import { placeInStaticPage } from '../../../reader/staticPage.ts';
import { ReaderPage } from '../../lecturePages.ts';
import type { Item, Preparation } from '../Item.ts';
import { loadLecture } from '../items.ts';

/** Prepares a lecture as an article. Its text needs neither the player nor the cluster. */
export async function prepare({ url, isFirst, signal }: Preparation): Promise<Item> {
  const [found] = await Promise.all([
    findLecture(url),
    ReaderPage.prepare(),
    isFirst || loadLecture(),
  ]);
  // The player's many small files must not get ahead of the worker's large ones.
  void session.ordered.then(() => fetchLate(() => loadLecture())).catch(() => undefined);
  async function enter(): Promise<void> {
    const player = await fetchClicked(loadLecture);
    if (player) return player.openLectureLink(found);
    const stop = useRetries.subscribe(() => {
      stop();
      if (!signal.aborted) void enter();
    });
  }
  return {
    show() {
      if (found && 'value' in found) openArticle(found.value.entry, placeInStaticPage(found.value));
    },
    enter,
    loadShell: () => import('../../../../../clients/terminal/Shell.ts'),
  };
}
