import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { readMarkdown } from './markdown.ts';
import { withErrors } from './withErrors.ts';

export const PROJECT = join(import.meta.dirname, '../../../..');

/** Reads the pages of the manual. The first section of a page has its title. */
export function readManual(project = PROJECT) {
  const folder = join(project, 'src/docs');
  return readdirSync(folder)
    .filter((name) => name.endsWith('.md'))
    .map((name) => {
      const file = join(folder, name);
      const language = name.endsWith('.ko.md') ? 'ko' : 'en';
      const written = readMarkdown(file);
      const markdown = name.startsWith('errors.') ? withErrors(written, language) : written;
      if (markdown.sections[0]?.level !== 1) throw new Error(`${file} must begin with a title`);
      return {
        ...markdown,
        file,
        name: name.split('.')[0]!,
        language,
        title: markdown.sections[0].heading,
        url: `docs/${name.replace(/md$/, 'html')}`,
      } as const;
    });
}

export type ManualPage = ReturnType<typeof readManual>[number];
