import { readFileSync } from 'node:fs';
import GithubSlugger from 'github-slugger';
import type { Token } from 'markdown-it';
import MarkdownIt from 'markdown-it';

const parser = new MarkdownIt();

export const { escapeHtml } = parser.utils;

/** A heading and the plain text up to the next heading. */
export interface Section {
  readonly level: number;
  readonly anchor: string;
  readonly heading: string;
  text: string;
}

export interface Markdown {
  readonly tokens: Token[];
  readonly sections: readonly Section[];
}

export function plainText(tokens: readonly Token[]): string {
  return tokens
    .filter(({ type }) => type !== 'image')
    .map(({ type, content }) => (type === 'softbreak' ? ' ' : content))
    .join('');
}

/** Parses Markdown, and gives its headings the same anchors as GitHub does. */
export function parseMarkdown(source: string): Markdown {
  const slugger = new GithubSlugger();
  const tokens = parser.parse(source, {});
  const sections: Section[] = [];
  for (const [at, { children }] of tokens.entries()) {
    if (!children) continue;
    const text = plainText(children);
    const parent = tokens[at - 1]!;
    if (parent.type === 'heading_open') {
      const anchor = slugger.slug(text);
      parent.attrSet('id', anchor);
      sections.push({ level: Number(parent.tag[1]), anchor, heading: text, text: '' });
    } else if (sections.length > 0) sections.at(-1)!.text += `${text} `;
  }
  return { tokens, sections };
}

export const readMarkdown = (file: string): Markdown => parseMarkdown(readFileSync(file, 'utf8'));
