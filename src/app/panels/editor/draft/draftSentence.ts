import type { AppliedObject } from '../../../../clients/kubectl/apply/applyText.ts';
import { kindAndName } from '../../../../protocol/keys.ts';
import { literal, literals } from '../../../../protocol/markup.ts';
import type { Translate } from '../../../base/kit/translate.ts';
import type { Draft } from '../../../base/stores/draftStore.ts';
import { shortName } from '../files/projectFolder.ts';
import { outcomeOf } from '../apply/outcomeOf.ts';
import type { DraftDetails } from './draftDetails.ts';

/** Names one or two objects, and counts more. */
function listed(objects: readonly AppliedObject[], t: Translate<'draft'>): string {
  if (objects.length > 2 || objects.some(({ key }) => key === ''))
    return t('objects', { count: objects.length });
  const [first = '', second] = objects.map(({ key }) => literal(kindAndName(key).trim()));
  return second ? t('two', { first, second }) : first;
}

/** Says what Apply would do. It never says that a file is correct, because a draft sees only the first minute. */
export function draftSentence(
  { input, run }: DraftDetails,
  draft: Draft,
  t: Translate<'draft'>,
): string {
  const waiting = input.versions.find(({ waitsFor }) => waitsFor > 0);
  if (waiting && waiting.file.id !== input.front)
    return t('waiting.file', {
      line: waiting.waitsFor,
      file: literal(shortName(waiting.file.name)),
    });
  if (waiting)
    return t(waiting.applied ? 'waiting.lastValid' : 'waiting', { line: waiting.waitsFor });
  const [created, changed, rejected] = (['created', 'configured', 'failed'] as const).map((verb) =>
    listed(
      run.applied.filter((one) => outcomeOf(one) === verb),
      t,
    ),
  );
  const effect = created ? (changed ? 'both' : 'create') : 'change';
  const [outline] = draft.unfinished;
  const count = draft.problems.length;
  const sentences = [
    `${created}${changed}` && t(`would.${effect}`, { created, changed }),
    rejected && t('would.reject', { rejected }),
    outline &&
      t('needs', literals({ object: kindAndName(outline.key).trim(), field: outline.needs })),
  ].filter(Boolean);
  if (sentences.length === 0) return t(run.applied.length > 0 ? 'would.nothing' : 'empty');
  return [
    ...sentences,
    ...(count > 0 ? [t(rejected ? 'would.moreProblems' : 'would.problems', { count })] : []),
  ].join(' ');
}
