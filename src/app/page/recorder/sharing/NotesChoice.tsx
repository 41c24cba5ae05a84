import { useTranslation } from 'react-i18next';

interface Props {
  readonly isIncluded: boolean;
  readonly onChange: (isIncluded: boolean) => void;
}

/** The checkbox that adds the speaker notes to what is shared. */
export function NotesChoice({ isIncluded, onChange }: Props) {
  const { t } = useTranslation('recording');
  return (
    <label className="flex-row">
      <input type="checkbox" checked={isIncluded} onChange={(e) => onChange(e.target.checked)} />
      {t('share.notes')}
    </label>
  );
}
