import type { ManualPage } from './readManual.ts';

const EXPERIMENT_FILE = /^\.\.\/course\/scenarios\/experiments\/([\w-]+)\.yaml$/;

/**
 * Finds the paragraphs that consist of one link to an experiment's file. Each becomes a link to the
 * experiment itself, with a mark at which `site/manual/embedExperiments.ts` embeds it.
 */
export function markExperiments({ tokens }: ManualPage): void {
  for (const [at, paragraph] of tokens.entries()) {
    if (paragraph.type !== 'paragraph_open' || paragraph.level > 0) continue;
    const [link, ...rest] = tokens[at + 1]!.children!;
    const id = EXPERIMENT_FILE.exec(String(link?.attrGet('href')))?.[1];
    if (!id || rest.findIndex(({ type }) => type === 'link_close') < rest.length - 1) continue;
    link!.attrSet('href', `?experiment=${id}`);
    paragraph.attrSet('data-experiment', id);
  }
}
