import { kindAndName } from '../../../protocol/keys.ts';
import { literals } from '../../../protocol/markup.ts';
import { translate } from '../kit/translate.ts';

/** Says that a picture's object does not exist, which can be the result of a run. */
export function absentSentence(key: string | undefined): string {
  return key
    ? translate('runPicture:absent', literals({ name: kindAndName(key) }))
    : translate('runPicture:noSubject');
}
