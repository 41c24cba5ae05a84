import { useTranslation } from 'react-i18next';

/** Shows a chart's figures as a table, or the chart again. */
export function TableSwitch({ on, onChange }: { on: boolean; onChange: (on: boolean) => void }) {
  const { t } = useTranslation('lab');
  return (
    <button type="button" className="link" aria-pressed={on} onClick={() => onChange(!on)}>
      {t(on ? 'asChart' : 'asTable')}
    </button>
  );
}
