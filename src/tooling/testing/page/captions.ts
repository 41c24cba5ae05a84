import { expect } from 'vitest';
import { expectId } from './expectShown.ts';
import { byId, textsOf } from './queries.ts';

export const expectCaption = (text: string | RegExp) => expectId('caption').toHaveTextContent(text);

/**
 * Runs an action and expects a caption to follow. A caption that plays may be gone between two
 * looks at the page, so all of them are recorded.
 */
export async function expectCaptionAfter(action: () => Promise<void>, text: string): Promise<void> {
  const texts = new Set<string>();
  const observer = new MutationObserver(() => texts.add(textsOf(byId('caption')).join()));
  observer.observe(document.body, { subtree: true, childList: true, characterData: true });
  await action();
  await expect.poll(() => [...texts].join('|').replaceAll(/\s+/g, ' ')).toContain(text);
  observer.disconnect();
}
