import { GATEWAY_GROUP } from '../../../engine/api/gateway/fields.ts';
import type { TextError } from '../../../help/errors/manifestAdvice.ts';
import { manifestAdvice } from '../../../help/errors/manifestAdvice.ts';
import { oddText } from '../../kubectl/manifest/oddText.ts';
import { findMistakes } from '../../kubectl/repair/findMistakes.ts';
import { gatewayKinds } from '../../kubectl/repair/gatewayKinds.ts';
import type { Mistake } from '../../kubectl/repair/RepairSearch.ts';
import type { AppliedFrom, Hint } from './applyHints.ts';
import type { ManifestFile } from './readManifests.ts';

const SAID_BY_KUBECTL = new Set([
  'invalid',
  'rejected',
  'unmatched',
  'required',
  'empty',
  'noKind',
  'unknownKind',
]);

/** There is no button here, so an edit that is too long to describe is printed. */
function sentenceOf(advice: TextError & Pick<Mistake, 'edit'>): string {
  const lines = advice.code === 'reindent' ? ['Write:', ...advice.edit!.lines] : [];
  return `${manifestAdvice(advice).en} ${lines.join('\n')}`.trimEnd();
}

/** Returns the editor's advice on a file, except what repeats another message. */
export function mistakeHints(file: ManifestFile, applied: readonly AppliedFrom[]): readonly Hint[] {
  const hasFailed = applied.some((result) => result.file === file && result.verb === 'failed');
  // An accepted file may have its odd characters on purpose, but not lines that are never read.
  const odd = oddText(file.text.split(/\r\n?|\n/)).filter(
    ({ code }) => hasFailed || code === 'documentEnd',
  );
  const { mistakes } = findMistakes(
    file.text,
    file.text.includes(GATEWAY_GROUP) ? gatewayKinds() : [],
  );
  return [
    ...odd.filter(({ code }) => code !== 'notText' && code !== 'utf16'),
    // Without a name, kubectl fails before the API server can say which field is missing.
    ...mistakes.filter(
      ({ code, params }) => !SAID_BY_KUBECTL.has(code) || params['key'] === 'metadata.name',
    ),
  ].map((one) => ({ file: file.name, line: one.line, sentence: sentenceOf(one) }));
}
