import { classifyUrl } from '../../../../base/link/destinations.ts';
import { loadPanel } from '../../panels.ts';
import type { Item, Preparation } from '../Item.ts';

/** Prepares the course page, and the course that its link contains. */
export async function prepare({ url }: Preparation): Promise<Item> {
  const code = classifyUrl(url).courseCode;
  const [links] = await Promise.all([
    code === undefined ? undefined : import('../../../curriculum/openCourseLink.ts'),
    loadPanel('lessons'),
  ]);
  return { show: () => links?.openCourseCode(code!) };
}
