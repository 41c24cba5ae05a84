import { useTranslation } from 'react-i18next';
import { explainMessage, OTHER_ERROR } from '../../../help/errors/catalog.ts';
import { RichText } from './RichText.tsx';

/** One line in the visitor's language on a message of Kubernetes. A refusal always gets one. */
export function Explanation({ message, refusal }: { message: string; refusal?: boolean }) {
  const { language } = useTranslation('editor').i18n;
  const help = explainMessage(message) ?? (refusal ? OTHER_ERROR : undefined);
  return (
    help && (
      <span className="explanation">
        <RichText text={language === 'ko' ? help.ko : help.en} />
      </span>
    )
  );
}
