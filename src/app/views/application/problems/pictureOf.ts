import type { Finding } from '../../../../protocol/problems.ts';
import type { SubviewName } from '../../../../protocol/subviews.ts';
import type { KeyAfter } from '../../../base/kit/translate.ts';
import { subviewTraits } from '../subviewTraits.ts';
import { SUBVIEW_NAMES } from '../../../../protocol/subviews.ts';

/** A subview with what it is about. */
export interface SuitedPicture<Show = SubviewName> {
  readonly show: Show;
  readonly subject: string;
}

const SUITED = SUBVIEW_NAMES.flatMap((show) => {
  const { suits } = subviewTraits(show);
  return suits ? { show, ...suits } : [];
}).sort((a, b) => Number('problems' in a) - Number('problems' in b));

/** Returns the subviews that suit a problem, or the object with a key, best first. */
export function suitedPictures(about: Finding | string): readonly SuitedPicture[] {
  return SUITED.flatMap(({ show, problems, kinds, subject: subjectOf }) => {
    const subject =
      typeof about === 'string'
        ? kinds?.some((kind) => about.startsWith(`${kind}/`)) && about
        : (problems?.includes(about.id) ?? true) && subjectOf(about);
    return subject ? { show, subject } : [];
  });
}

/** Returns the subview to which a problem links. The link's text is `picture.SHOW` in `problems.LANG.json`. */
export function pictureOf(problem: Finding) {
  return suitedPictures(problem)[0] as
    | SuitedPicture<SubviewName & KeyAfter<'problems:picture.'>>
    | undefined;
}
