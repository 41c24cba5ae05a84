import { useTranslation } from 'react-i18next';
import type { Text } from '../../../course/lessons/Lesson.ts';
import type { Variables } from '../../../course/lessons/variables.ts';
import { fillKnown } from '../../../course/lessons/variables.ts';
import { literals } from '../../../protocol/markup.ts';
import { versionIn } from '../../base/i18n/versionIn.ts';
import { RichText } from '../../base/kit/RichText.tsx';

interface Props {
  readonly text: Text;
  readonly vars?: Variables;
  /** The experiment's own language. */
  readonly language: string;
}

/** A text of an experiment, with the chosen values filled in. */
export function ExperimentText({ text, vars = {}, language }: Props) {
  const { lang, words } = versionIn(text, useTranslation('frame').i18n.language, language);
  return (
    <span lang={lang}>
      <RichText text={fillKnown(words, literals(vars))} />
    </span>
  );
}
