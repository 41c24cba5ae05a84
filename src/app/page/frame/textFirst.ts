// An article and the course page need no cluster, so their text gets the network before the engine does.
import { withTexts } from '../../base/i18n/withTexts.ts';
import { fetchLate } from '../../base/kit/fetchLate.ts';
import { namesArticle, queryParameters } from '../../base/link/address.ts';
import { setLectureMode } from '../../base/stores/lectureMode.ts';
import { courseCode, followCourseCode } from '../lessons/followLessonLink.ts';
import { loadPanel } from './panels.ts';

/** Loads the page of an article with its texts. */
export const loadReaderPage = withTexts(
  ['reader', 'guess', 'courseBar'],
  async () => (await import('./reader/ReaderPage.tsx')).ReaderPage,
);

async function showArticle(): Promise<void> {
  const [found, { openArticle }] = await Promise.all([
    import('../lectures/findLecture.ts').then(({ findLecture }) => findLecture(window.location)),
    import('../lectures/articleStore.ts'),
    loadReaderPage(),
  ]);
  if (!found || 'problems' in found) return;
  setLectureMode('script');
  openArticle(found.value.entry, found.value.place);
}

async function showCoursePage(): Promise<void> {
  await Promise.all([loadPanel('lessons'), followCourseCode()]);
}

/** Returns whether a URL asks for the course page, and for nothing that needs a cluster. */
export function namesCoursePage({ search, hash }: Location): boolean {
  const query = queryParameters(search);
  // The other sections can start a cluster with one click.
  if (/^(kubernetes|index)$/.test(query.get('section') ?? '')) query.delete('section');
  const isPlain = [...query.keys()].every((name) =>
    /^(panel|chapter|lang|theme|details|utm_\w+|\w+clid)$/.test(name),
  );
  return isPlain && (hash === '' ? query.get('panel') === 'lessons' : courseCode() !== undefined);
}

/** Returns whether the page's URL leads to a text that can appear before the cluster starts. */
export function hasTextFirst(): boolean {
  return namesArticle(window.location) || namesCoursePage(window.location);
}

/** Prepares that text for the first render. If that fails, the link is opened as usual, which explains why. */
export async function prepareText(): Promise<void> {
  await fetchLate(namesArticle(window.location) ? showArticle : showCoursePage).catch(
    () => undefined,
  );
}
