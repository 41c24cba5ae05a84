import { useTranslation } from 'react-i18next';
import type { Text } from '../../../course/lessons/Lesson.ts';
import type { Variables } from '../../../course/lessons/variables.ts';
import { fill } from '../../../course/lessons/variables.ts';
import { literals } from '../../../protocol/markup.ts';
import { versionIn } from '../../base/i18n/versionIn.ts';
import { Code, RichText } from '../../base/kit/RichText.tsx';

interface Props {
  readonly text: Text | undefined;
  /** Without values, references to variables are shown as written. */
  readonly vars?: Variables;
  /** The lesson's own language: that of texts without translations, and the fallback of the others. */
  readonly language?: string | undefined;
  readonly AsCode?: typeof Code;
}

/** A text of a lesson in the page's language, or else in one that it has. */
export function LessonText({ text = '', vars, language = '', AsCode = Code }: Props) {
  const { i18n } = useTranslation('faults');
  const { lang, words } = versionIn(text, i18n.language, language);
  return (
    <span lang={lang || undefined}>
      <RichText text={vars ? fill(words, literals(vars)) : words} AsCode={AsCode} />
    </span>
  );
}
