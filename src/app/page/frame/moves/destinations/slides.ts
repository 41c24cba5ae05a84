import { findLecture } from '../../../lectures/findLecture.ts';
import { openLectureLink } from '../../../lectures/openLectureLink.ts';
import { LectureView } from '../../lecturePages.ts';
import type { Item, Preparation } from '../Item.ts';

/** Prepares a lecture as slides. */
export async function prepare({ url }: Preparation): Promise<Item> {
  const [found] = await Promise.all([findLecture(url), LectureView.prepare()]);
  return {
    enter: () => openLectureLink(found),
    loadShell: () => import('../../../../../clients/terminal/Shell.ts'),
  };
}
