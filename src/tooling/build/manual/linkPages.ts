import { readFileSync } from 'node:fs';
import { basename, extname, relative } from 'node:path';
import { brokenLinksIn, localLinks } from './links.ts';
import { parseMarkdown } from './markdown.ts';
import { markExperiments } from './markExperiments.ts';
import type { ManualPage } from './readManual.ts';
import { readManual } from './readManual.ts';

const PICTURE = /\.(webp|png|jpg|gif|svg)$/;

/** Released URLs do not have these folders in their names. */
const GROUP = /(?<=^e2e\/)(recordings|tools)\/|(?<=^src\/)(clients|course|help|site|tooling)\//;

/** Longer than any fence inside a file that is shown as code. */
const FENCE = '`'.repeat(8);

/** Makes a page for a file outside the manual. Anything but a document with a title is shown as code. */
function readSourcePage(project: string, file: string): ManualPage {
  const path = relative(project, file).replaceAll('\\', '/');
  const text = readFileSync(file, 'utf8');
  const listing = `# \`${basename(file)}\`\n\n\`${path}\`\n\n${FENCE}${extname(file).slice(1)}\n${text.trimEnd()}\n${FENCE}`;
  const markdown = parseMarkdown(file.endsWith('.md') && text.startsWith('# ') ? text : listing);
  const name = path.replace(GROUP, '').replace(/\.md$/, '').replaceAll(/\W/g, '-');
  const title = markdown.sections[0]!.heading;
  return { ...markdown, file, name, title, language: 'en', url: `docs/${name}.html` };
}

/**
 * Returns the pages of the manual and of all files that they link to, with links that work in the
 * site. `publish` returns the URL of a picture. Throws if a link is broken.
 */
export function linkPages(
  project: string,
  publish: (file: string) => string,
): readonly ManualPage[] {
  const pages = new Map(readManual(project).map((page) => [page.file, page]));
  const read = (file: string): ManualPage => {
    if (!pages.has(file)) pages.set(file, readSourcePage(project, file));
    return pages.get(file)!;
  };
  const urlOf = (file: string): string =>
    PICTURE.test(file) ? publish(file) : basename(read(file).url);
  const errors: string[] = [];
  // The loop also visits the pages that `read` adds.
  for (const [file, page] of pages) {
    const broken = brokenLinksIn(file, read);
    errors.push(...broken.map((link) => `${relative(project, file)}: ${link}`));
    if (broken.length > 0) continue;
    markExperiments(page);
    for (const { token, attribute, target, anchor, query } of localLinks(file, page)) {
      const url = query ? `../?${query}&lang=${page.language}` : urlOf(target);
      token.attrSet(attribute, anchor ? `${url}#${anchor}` : url);
    }
  }
  if (errors.length > 0) throw new Error(`The manual has broken links:\n${errors.join('\n')}`);
  return [...pages.values()];
}
