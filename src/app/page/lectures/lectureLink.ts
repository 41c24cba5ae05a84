import { queryParameters, STEP_NAMES } from '../../base/link/address.ts';
import { encodeText } from '../../base/link/shareCode.ts';
import type { LectureEntry } from './lectureList.ts';
import { DRAFT_LECTURE, isOwn } from './lectureList.ts';
import { withoutScreen } from '../../base/link/screenUrl.ts';

/** The longest code of a lecture in a link. It is in the fragment, so no server's limit applies. */
export const LECTURE_LINK_MAX = 16_384;

/** Returns whether a lecture exists only in this browser, so that a link must contain it. */
export function isPrivate(entry: Pick<LectureEntry, 'name'>): boolean {
  return isOwn(entry) || entry.name === DRAFT_LECTURE;
}

/** Returns the fragment that contains a lecture, or undefined if the lecture is too large for a link. */
export async function lectureFragment(source: string): Promise<string | undefined> {
  const code = await encodeText(source);
  return code.length > LECTURE_LINK_MAX ? undefined : `#lecture=${code}`;
}

/** Returns the page's URL with a lecture and its step, or with none. */
export function lectureAddress(parameters: Readonly<Record<string, string>>): string {
  const query = queryParameters(withoutScreen(window.location.href).search);
  for (const name of ['lecture', 'step', 'lesson', 'course', 'exam', ...STEP_NAMES])
    query.delete(name);
  for (const [name, value] of Object.entries(parameters)) query.set(name, value);
  const url = new URL(window.location.pathname, window.location.href);
  url.search = String(query).replace(/%(2F|3A)/g, (escape) => decodeURIComponent(escape));
  return url.href;
}

/** Returns the URL of a slide. With the lecture's fragment, it opens in any browser. */
export function slideUrl(name: string, step: string, fragment: string | undefined): string {
  if (fragment === undefined) return lectureAddress({ lecture: name, step });
  // After a reload, a draft must still lead back to its editor.
  return `${lectureAddress(name === DRAFT_LECTURE ? { lecture: name } : {})}${fragment}&step=${step}`;
}
