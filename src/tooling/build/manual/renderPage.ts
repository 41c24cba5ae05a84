import { basename } from 'node:path';
import { MANUAL_POLICY } from '../../../clients/cli/csp.ts';
import { TEXTS } from '../../../site/manual/texts.ts';
import { escapeHtml } from './markdown.ts';
import type { NavigationGroup, NavigationLink } from './navigation.ts';
import { readNavigation } from './navigation.ts';
import type { ManualPage } from './readManual.ts';
import { renderArticle } from './renderArticle.ts';

const ICONS = {
  logo: '<rect x="2" y="2" width="20" height="20" rx="6"/><path d="M2.8 10.2c2.3-2.1 4.3-2.1 6.2-.2s3.9 1.9 6 0 4-2 6.2.2M13 17.4h0M15.6 14.2h0"/><circle cx="8" cy="15.6" r=".5"/>',
  menu: '<path d="M3 6h18M3 12h18M3 18h18"/>',
  search: '<circle cx="10" cy="10" r="7"/><path d="m15 15 6 6"/>',
  theme: '<circle cx="12" cy="12" r="9"/><path d="M12 3a9 9 0 0 1 0 18z" fill="currentColor"/>',
};

const icon = (name: keyof typeof ICONS): string =>
  `<svg viewBox="0 0 24 24" aria-hidden="true">${ICONS[name]}</svg>`;

/** A page that has no translation leads to the home page of the other language. */
function renderHeader({ name, language }: ManualPage, pages: readonly ManualPage[]): string {
  const texts = TEXTS[language];
  const other = language === 'en' ? 'ko' : 'en';
  const translation = pages.find((page) => page.name === name && page.language === other);
  return `<header>
<a class="skip" href="#main-text">${texts.skip}</a>
<button type="button" class="menu-button" aria-label="${texts.menu}" aria-expanded="false" aria-controls="all-pages">${icon('menu')}</button>
<a class="brand" href="${texts.homeUrl}">${icon('logo')}<b translate="no">Kubarium</b> <span>${texts.manual}</span></a>
<button type="button" class="search-button" aria-label="${texts.search}" aria-haspopup="dialog">${icon('search')}<span>${texts.search}</span><kbd translate="no" aria-hidden="true">Ctrl K</kbd></button>
<a class="language" translate="no" lang="${other}" hreflang="${other}" href="${basename(translation?.url ?? TEXTS[other].homeUrl)}">${TEXTS[other].language}</a>
<button type="button" class="theme-button" aria-label="${texts.theme}" title="${texts.theme}">${icon('theme')}</button>
<a class="open-product" href="${texts.productUrl}">${texts.open}</a>
</header>`;
}

function renderSidebar({ url, language }: ManualPage, groups: readonly NavigationGroup[]): string {
  const texts = TEXTS[language];
  const item = ({ href, title }: NavigationLink): string => {
    const current = href === basename(url) ? ' aria-current="page"' : '';
    const note = language === 'ko' && !href.endsWith('.ko.html') ? ' <small>영문</small>' : '';
    return `<li><a href="${href}"${current}>${escapeHtml(title)}${note}</a></li>`;
  };
  const lists = groups.map(
    ({ title, links }) => `<p>${escapeHtml(title)}</p><ul>${links.map(item).join('')}</ul>`,
  );
  return `<nav class="sidebar" id="all-pages" aria-label="${texts.manual}"><a class="open-product" href="${texts.productUrl}">${texts.open}</a>${lists.join('\n')}</nav>`;
}

function renderOutline({ sections, language }: ManualPage): string {
  const items = sections
    .filter(({ level }) => level === 2 || level === 3)
    .map(
      ({ level, anchor, heading }) =>
        `<li class="level-${level}"><a href="#${anchor}">${escapeHtml(heading)}</a></li>`,
    );
  if (items.length === 0) return '';
  const { outline } = TEXTS[language];
  return `<nav class="outline" aria-label="${outline}"><details><summary>${outline}</summary><ul>${items.join('')}</ul></details></nav>`;
}

function renderNeighbors(
  { url, language }: ManualPage,
  groups: readonly NavigationGroup[],
): string {
  const links = groups.flatMap((group) => group.links);
  const at = links.findIndex(({ href }) => href === basename(url));
  if (at < 0) return '';
  const card = (relation: 'prev' | 'next', link: NavigationLink | undefined): string =>
    link
      ? `<a rel="${relation}" href="${link.href}"><small>${TEXTS[language][relation]}</small> ${escapeHtml(link.title)}</a>`
      : '';
  return `<div class="neighbors">${card('prev', links[at - 1])}${card('next', links[at + 1])}</div>`;
}

/** Renders a complete HTML document. `head` has the tags that load the scripts and styles. */
export function renderPage(page: ManualPage, pages: readonly ManualPage[], head: string): string {
  const texts = TEXTS[page.language];
  const home = pages.find(({ url }) => basename(url) === texts.homeUrl)!;
  const groups = readNavigation(home);
  const [description = ''] = page.sections[0]!.text.split(/(?<=\.) /);
  return `<!doctype html>
<html lang="${page.language}">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${MANUAL_POLICY}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="description" content="${escapeHtml(description)}">
<title>${escapeHtml(page === home ? page.title : `${page.title} | ${home.title}`)}</title>
<link rel="icon" href="../favicon.svg" type="image/svg+xml">
${head}
</head>
<body>
${renderHeader(page, pages)}
${renderSidebar(page, groups)}
<div class="content">
${renderOutline(page)}
<main id="main-text">
<article${page === home ? ' class="home"' : ''}>${renderArticle(page)}</article>
${renderNeighbors(page, groups)}
<footer><a href="${texts.productUrl}">Kubarium</a> · <a href="../licenses.txt">${texts.licenses}</a></footer>
</main>
</div>
<dialog aria-label="${texts.search}">
<div>${icon('search')}<input aria-label="${texts.search}" placeholder="${texts.placeholder}" autocomplete="off" spellcheck="false" enterkeyhint="go"><button type="button">${texts.close}</button></div>
<p role="status">${texts.about}</p><ul></ul>
</dialog>
</body>
</html>
`;
}
