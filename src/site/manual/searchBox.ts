import { isImeKey } from '../../help/search/isImeKey.ts';
import { loadSearch } from '../../help/search/loadSearch.ts';
import type { SearchLanguage } from '../../help/search/SearchEntry.ts';
import type { SearchResult } from '../../help/search/SearchIndex.ts';
import { TEXTS } from './texts.ts';

const dialog = document.querySelector('dialog')!;
const input = dialog.querySelector('input')!;
const status = dialog.querySelector('p')!;
const list = dialog.querySelector('ul')!;

function element(tag: string, ...children: readonly (Node | string)[]): HTMLElement {
  const created = document.createElement(tag);
  created.append(...children);
  return created;
}

function renderResult(result: SearchResult, language: SearchLanguage): HTMLElement {
  const { kind, title, context, snippet, url } = result;
  const link = element(
    'a',
    element('small', [TEXTS[language][kind], context].filter(Boolean).join(' · ')),
    element('b', title),
    element(
      'span',
      ...snippet.map(({ text, isMatch }) => (isMatch ? element('mark', text) : text)),
    ),
  );
  link.setAttribute('href', `../${url}`);
  link.lang = result.language;
  return element('li', link);
}

async function showResults(pageLanguage: SearchLanguage): Promise<void> {
  const texts = TEXTS[pageLanguage];
  if (input.value) status.textContent = texts.searching;
  const index = await loadSearch().catch(() => undefined);
  const query = input.value.trim();
  // Korean readers also search from the pages that exist only in English.
  const language = /\p{Script=Hangul}/u.test(query) ? 'ko' : pageLanguage;
  const results = index && query ? index.find(query, language) : [];
  list.replaceChildren(...results.map((result) => renderResult(result, language)));
  if (!index) status.textContent = texts.failed;
  else if (results[0]?.isWeak) status.textContent = texts.weak;
  else if (results.length > 0) status.textContent = `${texts.results} ${results.length}`;
  else status.textContent = query ? texts.none : texts.about;
}

function moveByKey(event: KeyboardEvent): void {
  if (isImeKey(event)) return;
  const stops = [input, ...list.querySelectorAll('a')];
  const at = stops.findIndex((stop) => stop === event.target);
  if (event.key === 'ArrowDown') stops[(at + 1) % stops.length]?.focus();
  else if (event.key === 'ArrowUp') stops.at(at - 1)?.focus();
  else if (event.key === 'Enter' && at === 0) stops[1]?.click();
  else return;
  event.preventDefault();
}

/** Opens the search with its button or Ctrl/Cmd+K. The index is downloaded on first use. */
export function connectSearch(language: SearchLanguage): void {
  const button = document.querySelector('.search-button')!;
  const open = (): void => {
    if (!dialog.open) dialog.showModal();
    input.select();
    void showResults(language);
  };
  if (navigator.userAgent.includes('Mac')) button.querySelector('kbd')!.textContent = '⌘ K';
  button.addEventListener('click', open);
  window.addEventListener('keydown', (event) => {
    // With a Korean layout, only the code identifies the key.
    const isK = /^[a-z]$/.test(event.key) ? event.key === 'k' : event.code === 'KeyK';
    if (!isK || event.shiftKey || !(event.ctrlKey || event.metaKey)) return;
    event.preventDefault();
    open();
  });
  input.addEventListener('input', () => void showResults(language));
  dialog.addEventListener('keydown', moveByKey);
  dialog.addEventListener('click', ({ target }) => {
    if (target === dialog || (target as Element).closest('a, button')) dialog.close();
  });
}
