// Monaco on an empty page, with which the editor is compared.
import type { Browser, Page } from '@playwright/test';
import { wait } from './shared.ts';

const ROOT = `${import.meta.dirname}/../../..`;
const FONT = '/src/app/base/kit/fonts/kubarium-mono.woff2';

/**
 * What differs from Monaco's defaults. Work that the editor has turned off is off here too, or it
 * would hide our own.
 */
const OPTIONS = {
  language: 'yaml',
  editContext: false,
  tabSize: 2,
  autoClosingBrackets: 'never',
  autoClosingQuotes: 'never',
  minimap: { enabled: false },
  stickyScroll: { enabled: false },
  bracketPairColorization: { enabled: false },
  occurrencesHighlight: 'off',
  overviewRulerLanes: 0,
  overviewRulerBorder: false,
  scrollBeyondLastLine: false,
};

/** Makes the editor's suggestions count against it. */
export const NO_SUGGESTIONS = {
  quickSuggestions: false,
  suggestOnTriggerCharacters: false,
  wordBasedSuggestions: 'off',
};

/** Monaco suggests the file's words. As in the editor, it does so in values too, and Enter ends the line. */
export const WORD_SUGGESTIONS = {
  quickSuggestions: { other: true, strings: true },
  acceptSuggestionOnEnter: 'off',
};

/** Returns the window's size, and the size and the type of the editor's text. */
export async function lookOf(page: Page) {
  const text = await page.locator('.monaco-pane').evaluate((pane) => {
    const { fontSize, lineHeight } = getComputedStyle(pane);
    return {
      dimension: { width: pane.clientWidth, height: pane.clientHeight },
      fontSize: Number.parseFloat(fontSize),
      lineHeight: Number.parseFloat(lineHeight),
    };
  });
  return { viewport: page.viewportSize(), text };
}

/** Opens a text in Monaco alone, with the caret at its end. No request reaches the server at `url`. */
export async function openMonacoAlone(
  browser: Browser,
  url: string,
  value: string,
  { viewport, text }: Awaited<ReturnType<typeof lookOf>>,
  suggestions: object,
): Promise<Page> {
  const page = await browser.newPage({ viewport });
  const options = JSON.stringify({
    ...OPTIONS,
    ...suggestions,
    ...text,
    fontFamily: 'Code',
    value,
  });
  const body = `<!doctype html><style>@font-face { font-family: Code; src: url(${FONT}) }</style>
<div id="host"></div><script src="/vs/loader.js"></script>
<script>
  require.config({ paths: { vs: '/vs' } });
  document.fonts.load('1em Code').then(() =>
    require(['vs/editor/editor.main'], () => monaco.editor.create(host, ${options})));
</script>`;
  await page.route('**', (route) => {
    const { pathname } = new URL(route.request().url());
    const path = `${ROOT}${pathname === FONT ? '' : '/node_modules/monaco-editor/min'}${pathname}`;
    return route.fulfill(pathname === '/' ? { contentType: 'text/html', body } : { path });
  });
  await page.goto(url);
  await page.getByRole('textbox').press('ControlOrMeta+End');
  await wait(3000);
  return page;
}
