import { useId } from 'react';
import { useTranslation } from 'react-i18next';
import type { BackEnd } from '../../../../engine/network/latency/responseTime.ts';
import { BACK_ENDS } from '../../../../engine/network/latency/responseTime.ts';
import { setBackEnd, useBackEnd } from './raceStore.ts';

/** Renders the choice of iptables' back end. */
export function BackEndChoice() {
  const { t } = useTranslation('race');
  const name = useId();
  const chosen = useBackEnd();
  return (
    <div className="seg" role="radiogroup" aria-label={t('backEnd')}>
      {(Object.keys(BACK_ENDS) as BackEnd[]).map((backEnd) => (
        <label key={backEnd} className={backEnd === chosen ? 'on' : ''}>
          <input
            type="radio"
            name={name}
            checked={backEnd === chosen}
            onChange={() => setBackEnd(backEnd)}
          />
          {backEnd}
        </label>
      ))}
    </div>
  );
}
