import { useTranslation } from 'react-i18next';
import type { Text } from '../../../lessons/Lesson.ts';
import type { Variables } from '../../../lessons/variables.ts';
import { fill } from '../../../lessons/variables.ts';
import { literals } from '../../../protocol/markup.ts';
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
  const { i18n } = useTranslation('lessons');
  const all = typeof text === 'string' ? { [language]: text } : text;
  const lang = [i18n.language, language, ...Object.keys(all)].find((l) => l in all)!;
  return (
    <span lang={lang || undefined}>
      <RichText text={vars ? fill(all[lang]!, literals(vars)) : all[lang]!} AsCode={AsCode} />
    </span>
  );
}
