import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { plainText } from '../../../../protocol/markup.ts';
import type { Finding } from '../../../../protocol/problems.ts';
import { textWidth } from '../../../../clients/terminal/textWidth.ts';
import { useWorded } from '../../../base/i18n/useWorded.ts';
import { RichText } from '../../../base/kit/RichText.tsx';
import { useProblems } from '../../../base/stores/problemStore.ts';
import { useRunSentence } from '../../pictures/loadPicture.ts';
import { traitsOf } from '../../pictures/pictureTable.ts';
import type { LivePicture } from './LivePicture.ts';

/** A longer sentence takes two lines. */
const ONE_LINE = 76;
const TWO_LINES = 160;

const widthOf = (text: string): number => textWidth(plainText(text));

const nameOf = ({ id, object }: Finding): string => `${id} ${object}`;

/** Says what the last command has led to, and what is new in the picture or among the problems. Before the first command, that could give away an answer. */
export function LiveCaption({ picture }: { readonly picture: LivePicture | undefined }) {
  const { t } = useTranslation('liveSlide');
  const worded = useWorded();
  const problems = useProblems();
  const hasActed = picture?.hasActed === true;
  const [earlier, setEarlier] = useState(problems);
  if (picture && !hasActed && earlier !== problems) setEarlier(problems);
  const own = useRunSentence(hasActed ? picture.facts : undefined);
  const previous = useRunSentence(hasActed ? picture.earlier : undefined);
  const problem = problems.find((one) => !earlier.map(nameOf).includes(nameOf(one)));
  const isOld = own === '' || own === previous || earlier.some(({ says }) => worded(says) === own);
  const givesWay = hasActed && (isOld || traitsOf(picture.facts.picture).onlyCounts);
  const news = givesWay ? problem && worded(problem.says) : own;
  const both = [picture?.result, news].filter(Boolean).join(' ');
  const text = (widthOf(both) <= TWO_LINES ? both : news) || own || t('follows');
  return (
    <output
      className="grow"
      data-id="live/caption"
      data-long={widthOf(text) > ONE_LINE || undefined}
      title={plainText(text)}
    >
      <RichText text={text} />
    </output>
  );
}
