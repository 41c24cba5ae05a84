import type { Markdown } from './markdown.ts';
import { plainText } from './markdown.ts';

export interface NavigationLink {
  readonly title: string;
  readonly href: string;
}

export interface NavigationGroup {
  readonly title: string;
  readonly links: NavigationLink[];
}

/** Reads the navigation from a home page: each `##` heading, with the links that begin its list items. */
export function readNavigation({ tokens }: Markdown): readonly NavigationGroup[] {
  const groups: NavigationGroup[] = [];
  for (const [at, { children }] of tokens.entries()) {
    if (!children) continue;
    if (tokens[at - 1]?.tag === 'h2') groups.push({ title: plainText(children), links: [] });
    if (tokens[at - 2]?.type !== 'list_item_open' || children[0]?.type !== 'link_open') continue;
    const end = children.findIndex(({ type }) => type === 'link_close');
    const href = String(children[0].attrGet('href'));
    groups.at(-1)?.links.push({ title: plainText(children.slice(0, end)), href });
  }
  return groups;
}
