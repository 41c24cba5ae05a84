import { useTranslation } from 'react-i18next';
import { literal } from '../../../../protocol/markup.ts';
import { RichText } from '../../../base/kit/RichText.tsx';
import { usePlayback } from '../../../base/stores/playback.ts';

/** The caption after Undo, which names what was undone. */
export function UndoneText() {
  const { t } = useTranslation('undone');
  const { what = 'other', subject = '', more = 0 } = usePlayback((p) => p.undoneAction) ?? {};
  const first = t([`what.${what}`, 'what.other'], { subject: literal(subject) });
  return <RichText text={more > 0 ? t('several', { first, count: more }) : t('one', { first })} />;
}
