import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { MapSwitch } from '../../base/kit/MapSwitch.tsx';
import { useHidesView } from '../../base/stores/useHidesView.ts';
import { LAB_VIEWS, setLabWhole, showLabView, useLab } from './labStore.ts';

/** The lab's first row: the choice of its part, that part's controls, and the lab's size. */
export function LabBar({ children }: { children: ReactNode }) {
  const { t } = useTranslation('lab');
  const { view, whole } = useLab();
  useHidesView(whole);
  return (
    <div className="lab-bar fields">
      <div className="seg" role="radiogroup" aria-label={t('view')}>
        {LAB_VIEWS.map((v) => (
          <label key={v} className={v === view ? 'on' : ''} data-id={`lab/${v}`}>
            <input type="radio" name="lab" checked={v === view} onChange={() => showLabView(v)} />
            {t(`view.${v}`)}
          </label>
        ))}
      </div>
      <div className="lab-controls">{children}</div>
      <MapSwitch whole={whole} onChange={setLabWhole} />
    </div>
  );
}
