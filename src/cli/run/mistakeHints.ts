import { manifestAdvice } from '../../errors/manifestAdvice.ts';
import { oddText } from '../../kubectl/manifest/oddText.ts';
import { findMistakes } from '../../kubectl/repair/findMistakes.ts';
import type { AppliedFrom, Hint } from './applyHints.ts';
import type { ManifestFile } from './readManifests.ts';

/** Returns the editor's advice on a file, except what repeats another message or is about pasting. */
export function mistakeHints(file: ManifestFile, applied: readonly AppliedFrom[]): readonly Hint[] {
  // An accepted file may have its odd characters on purpose.
  const hasFailed = applied.some((result) => result.file === file && result.verb === 'failed');
  const odd = hasFailed ? oddText(file.text.split('\n')) : [];
  return [
    ...odd.filter(({ code }) => code !== 'notText' && code !== 'command' && code !== 'utf16'),
    ...findMistakes(file.text).mistakes.filter(({ code }) => code !== 'invalid'),
  ].map((one) => ({ file: file.name, line: one.line, sentence: manifestAdvice(one).en }));
}
