import { manifestAdvice } from '../../errors/manifestAdvice.ts';
import { findMistakes } from '../../kubectl/repair/findMistakes.ts';
import type { Hint } from './applyHints.ts';
import type { ManifestFile } from './readManifests.ts';

/** Returns the editor's advice on a file, except where it only repeats the API server's message. */
export function mistakeHints({ name, text }: ManifestFile): readonly Hint[] {
  return findMistakes(text)
    .mistakes.filter(({ code }) => code !== 'invalid')
    .map((mistake) => ({ file: name, line: mistake.line, sentence: manifestAdvice(mistake).en }));
}
