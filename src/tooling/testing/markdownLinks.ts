import { readdirSync } from 'node:fs';
import { join, relative } from 'node:path';
import { brokenLinksIn } from '../build/manual/links.ts';
import { readMarkdown } from '../build/manual/markdown.ts';

const SKIPPED = new Set(['node_modules', 'dist', 'test-results', 'recipes', 'charts']);

function markdownFiles(folder: string): readonly string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (!entry.isDirectory()) return entry.name.endsWith('.md') ? [path] : [];
    return SKIPPED.has(entry.name) || entry.name.startsWith('.') ? [] : markdownFiles(path);
  });
}

/** Returns the relative links of the Markdown files below a folder that lack their file or heading. */
export function brokenLinks(root: string): readonly string[] {
  return markdownFiles(root).flatMap((file) =>
    brokenLinksIn(file, readMarkdown).map((link) => `${relative(root, file)}: ${link}`),
  );
}
