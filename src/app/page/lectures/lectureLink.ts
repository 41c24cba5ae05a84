import { queryParameters, STEP_NAMES } from '../../base/link/address.ts';
import { ITEM_PARAMETERS } from '../../base/link/destinations.ts';
import { LINK_MAX } from '../../base/link/linkLimit.ts';
import { pagePath } from '../../base/link/pagePath.ts';
import { replaceUrl } from '../../base/link/writeUrl.ts';
import { handedIn } from '../../base/session/handedIn.ts';
import { reportFailure } from '../../base/stores/failureStore.ts';
import { readOpenItem } from '../../base/item/itemStore.ts';
import { followLink } from '../../panels/keep/tab.ts';
import { readClassName } from './class/className.ts';
import type { NamedLecture } from './NamedLecture.ts';
import { DRAFT_LECTURE, isOwn } from './NamedLecture.ts';
import { withoutScreen } from '../../base/link/screenUrl.ts';

/** Only images make a file longer, and compressing them would take seconds. */
export const PACKED_MAX = 1_000_000;

/** Returns whether a lecture exists only in this browser, so that a link must contain it. */
export function isPrivate(entry: Pick<NamedLecture, 'name'>): boolean {
  return (
    isOwn({ name: readClassName(entry.name)?.course ?? entry.name }) || entry.name === DRAFT_LECTURE
  );
}

/** Returns the fragment that contains a lecture, or undefined if the lecture is too large for a link. */
export async function lectureFragment(source: string): Promise<string | undefined> {
  if (source.length > PACKED_MAX) return undefined;
  const { encodeText } = await import('../../base/link/shareCode.ts');
  const code = await encodeText(source);
  return code.length > LINK_MAX ? undefined : `#lecture=${code}`;
}

/** Returns the page's URL with a lecture and its step, or with none. */
export function lectureAddress(parameters: Readonly<Record<string, string>>): string {
  const query = queryParameters(withoutScreen(window.location.href).search);
  for (const name of [...ITEM_PARAMETERS, ...STEP_NAMES]) query.delete(name);
  for (const [name, value] of Object.entries(parameters)) query.set(name, value);
  const url = new URL(pagePath(), window.location.href);
  url.search = String(query).replace(/%(2F|3A)/g, (escape) => decodeURIComponent(escape));
  return url.href;
}

/** Returns the URL of a slide. With the lecture's fragment, it opens in any browser. */
export function slideUrl(name: string, step: string, fragment: string | undefined): string {
  const read = readOpenItem().item === 'article' && { read: '1' };
  if (!fragment) return lectureAddress({ lecture: name, ...read, step });
  // After a reload, a draft must still lead back to its editor, and a class to its chapter.
  const keepsName = name === DRAFT_LECTURE || readClassName(name);
  return `${lectureAddress({ ...(keepsName && { lecture: name }), ...read })}${fragment}&step=${step}`;
}

/** People copy the address bar, so it has only what Share gives without being asked for more. */
async function addressFragment(source: string): Promise<string | undefined> {
  if (source.length > PACKED_MAX) return undefined;
  const { copyWithoutNotes } = await import('../../../course/lessons/class/withoutNotes.ts');
  const fragment = await lectureFragment(copyWithoutNotes(source));
  return fragment && ((await handedIn().hasPrivateFiles(source)) ? '' : fragment);
}

const fragments = new WeakMap<NamedLecture, Promise<string | undefined>>();

/**
 * Returns the fragment of a private lecture for the address bar: '' if it has private files, and
 * undefined if it does not fit into a link. It is compressed once.
 */
export async function fragmentOf(entry: NamedLecture): Promise<string | undefined> {
  if (isPrivate(entry) && !fragments.has(entry))
    fragments.set(
      entry,
      addressFragment(entry.source!).catch((error) => {
        reportFailure(error);
        return '';
      }),
    );
  return fragments.get(entry);
}

/** Changes the page's URL within its visit. If the browser refuses, the next slide writes it again. */
export function setAddress(address: string): void {
  if (address === window.location.href || replaceUrl(address)) followLink();
}

/** Returns the value of `step=` for a slide of the step with an ID. */
export function linkedStep(id: string, slide: number): string {
  return slide > 0 ? `${id}.${slide + 1}` : id;
}

/** Makes the page's URL that of a slide of the step with an ID, unless the signal aborts first. */
export async function writeSlideUrl(
  entry: NamedLecture,
  id: string,
  slide: number,
  signal: AbortSignal,
): Promise<void> {
  const fragment = await fragmentOf(entry);
  if (!signal.aborted) setAddress(slideUrl(entry.name, linkedStep(id, slide), fragment));
}
