import { queryParameters, STEP_NAMES } from '../../../base/link/address.ts';
import { classifyUrl, ITEM_PARAMETERS } from '../../../base/link/destinations.ts';
import type { Way } from '../../../base/item/OpenItem.ts';
import { isInFrame } from '../../../base/item/OpenItem.ts';
import { withoutScreen } from '../../../base/link/screenUrl.ts';
import { writtenUrl } from '../../../base/link/writeUrl.ts';

/** Returns the URL to which a move leads, with the settings that it takes over from the page. */
export function movedUrl(asked: string, way: Way): URL {
  const from = new URL(writtenUrl());
  const url = new URL(asked, window.location.href);
  const query = queryParameters(url.search);
  const dropItem = (parameters: URLSearchParams): void => {
    for (const name of ITEM_PARAMETERS) parameters.delete(name);
  };
  // The query still names the item that was open when the fragment was entered.
  if (way === 'fragment') dropItem(query);
  // The course page does not bring back a lesson that it once covered.
  if (way === 'history' && query.get('panel') === 'lessons') dropItem(query);
  const before = withoutScreen(from).searchParams;
  dropItem(before);
  for (const name of STEP_NAMES) before.delete(name);
  const keepsSettings =
    way === 'link' && [from, url].every((end) => isInFrame(classifyUrl(end).destination));
  for (const [name, value] of before)
    if (['lang', 'theme'].includes(name) || (keepsSettings && !query.has(name)))
      query.set(name, value);
  if (String(query) !== String(url.searchParams)) url.search = String(query);
  return url;
}
