import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { plainText } from '../../../../protocol/markup.ts';
import type { Finding } from '../../../../protocol/problems.ts';
import { textWidth } from '../../../../terminal/textWidth.ts';
import { useWorded } from '../../../base/i18n/useWorded.ts';
import { RichText } from '../../../base/kit/RichText.tsx';
import { useProblems } from '../../../base/stores/problemStore.ts';
import { useRunSentence } from '../../pictures/loadPicture.ts';
import { traitsOf } from '../../pictures/pictureTable.ts';
import type { LivePicture } from './LivePicture.ts';

/** A longer sentence takes two lines of smaller type. */
const ONE_LINE = 76;

const nameOf = ({ id, object }: Finding): string => `${id} ${object}`;

/** Says what the picture shows, or a problem that is new. Before the first command, that could give away an answer. */
export function LiveCaption({ picture }: { readonly picture: LivePicture | undefined }) {
  const { t } = useTranslation('liveSlide');
  const worded = useWorded();
  const problems = useProblems();
  const hasActed = picture?.hasActed === true;
  const [earlier, setEarlier] = useState(problems);
  if (picture && !hasActed && earlier !== problems) setEarlier(problems);
  const own = useRunSentence(hasActed ? picture.facts : undefined);
  const problem = problems.find((one) => !earlier.map(nameOf).includes(nameOf(one)));
  const isOld = own === '' || earlier.some(({ says }) => worded(says) === own);
  const givesWay = hasActed && (isOld || traitsOf(picture.facts.picture).onlyCounts);
  const text = givesWay && problem ? worded(problem.says) : own || t('follows');
  return (
    <output
      className="grow"
      data-id="live/caption"
      data-long={textWidth(plainText(text)) > ONE_LINE || undefined}
      title={plainText(text)}
    >
      <RichText text={text} />
    </output>
  );
}
