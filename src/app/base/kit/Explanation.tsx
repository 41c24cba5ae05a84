import { useTranslation } from 'react-i18next';
import { explanationKey } from './reasons.ts';
import { RichText } from './RichText.tsx';

/** One line in the visitor's language on a message of Kubernetes. A refusal always gets one. */
export function Explanation({ message, refusal }: { message: string; refusal?: boolean }) {
  const { t } = useTranslation('reasons');
  const reason = explanationKey(message) ?? (refusal ? 'other' : undefined);
  return (
    reason && (
      <span className="explanation">
        <RichText text={t(reason)} />
      </span>
    )
  );
}
