import highlighter from 'highlight.js/lib/core';
import bash from 'highlight.js/lib/languages/bash';
import typescript from 'highlight.js/lib/languages/typescript';
import xml from 'highlight.js/lib/languages/xml';
import yaml from 'highlight.js/lib/languages/yaml';
import type { Token } from 'markdown-it';
import MarkdownIt from 'markdown-it';
import { TEXTS } from '../../../site/manual/texts.ts';
import { escapeHtml, plainText } from './markdown.ts';
import type { ManualPage } from './readManual.ts';

for (const [name, grammar] of Object.entries({ bash, typescript, xml, yaml }))
  highlighter.registerLanguage(name, grammar);
highlighter.registerAliases(['js', 'mjs', 'json'], { languageName: 'typescript' });

/** Inline code up to this length never wraps, so that a flag does not break at its hyphens. */
const SHORT_CODE = 24;

/** This paragraph is for readers of the repository. The site has the link in its header. */
const LANGUAGE_LINK = /<p><a [^>]*>(English|한국어)<\/a><\/p>/;

function renderCode({ info: language, content }: Token, copy: string): string {
  const code = highlighter.getLanguage(language)
    ? highlighter.highlight(content, { language }).value
    : escapeHtml(content);
  return `<div class="code"><div><span translate="no">${escapeHtml(language)}</span><button type="button" aria-live="polite">${copy}</button></div><pre tabindex="0" translate="no"><code>${code}</code></pre></div>\n`;
}

/**
 * A picture links to its file, where a reader can see it at full size. One without a description is
 * a symbol, which the text beside it names.
 */
function renderPicture(token: Token): string {
  const url = escapeHtml(String(token.attrGet('src')));
  const description = escapeHtml(plainText(token.children ?? []));
  if (description === '') return `<img class="symbol" src="${url}" alt="">`;
  return `<a href="${url}"><img src="${url}" alt="${description}"></a>`;
}

/** Renders the text of a page. Tables and code can scroll sideways, so they accept keyboard focus. */
export function renderArticle({ tokens, language, name }: ManualPage): string {
  const { renderer, options } = new MarkdownIt();
  const { rules } = renderer;
  rules['fence'] = rules['code_block'] = (all, at) => renderCode(all[at]!, TEXTS[language].copy);
  rules['code_inline'] = (all, at) => {
    const { content } = all[at]!;
    return `<code translate="no"${content.length > SHORT_CODE ? ' class="long"' : ''}>${escapeHtml(content)}</code>`;
  };
  rules['image'] = (all, at) => renderPicture(all[at]!);
  rules['table_open'] = () => '<div class="table" tabindex="0"><table>';
  rules['table_close'] = () => '</table></div>\n';
  rules['heading_close'] = (all, at) => {
    const anchor = String(all[at - 2]!.attrGet('id'));
    return `<a class="anchor" href="#${anchor}" aria-hidden="true" tabindex="-1"></a></${all[at]!.tag}>\n`;
  };
  const html = renderer.render(tokens, options, {}).replace(LANGUAGE_LINK, '');
  // The home page shows each "Title: description" as a card with two lines.
  return name === 'index' ? html.replaceAll('</a>: ', '</a> ') : html;
}
