import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import GithubSlugger from 'github-slugger';
import MarkdownIt from 'markdown-it';

const DOCS = join(import.meta.dirname, '../../docs');

function readSections(markdown: string) {
  const slugger = new GithubSlugger();
  const tokens = new MarkdownIt().parse(markdown, {});
  const sections: { anchor: string; heading: string; text: string }[] = [];
  for (const [at, { children }] of tokens.entries()) {
    if (!children) continue;
    const text = children
      .filter(({ type }) => type !== 'image')
      .map(({ type, content }) => (type === 'softbreak' ? ' ' : content))
      .join('');
    if (tokens[at - 1]?.type === 'heading_open')
      sections.push({ anchor: slugger.slug(text), heading: text, text: '' });
    else if (sections.length > 0) sections.at(-1)!.text += `${text} `;
  }
  return sections;
}

/** Reads the pages of the manual as sections of plain text. The first section has the title of the page. */
export function readManual() {
  return readdirSync(DOCS)
    .filter((file) => file.endsWith('.md'))
    .map((file) => {
      const sections = readSections(readFileSync(join(DOCS, file), 'utf8'));
      return {
        name: file.split('.')[0]!,
        language: file.endsWith('.ko.md') ? 'ko' : 'en',
        title: sections[0]!.heading,
        url: `docs/${file.replace(/md$/, 'html')}`,
        sections,
      } as const;
    });
}
