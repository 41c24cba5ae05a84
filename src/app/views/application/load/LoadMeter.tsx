import { useTranslation } from 'react-i18next';
import { isFailure } from '../../../../protocol/outcome.ts';
import { LoadStatus } from '../../../panels/load/LoadResults.tsx';
import { isSuccess, percentOfResults } from '../../../panels/load/percentOfResults.ts';
import { roundRate } from './flows.ts';
import { useLoad } from './loadStore.ts';
import './load.css';

/** The browser's page under load: the rate, and a bar of the last ten seconds' answers. */
export function LoadMeter() {
  const { t } = useTranslation('appLoad');
  const { load: browser, now } = useLoad();
  if (!browser || browser.stoppedAt > 0)
    return <p className="load-meter side-text">{t('starting')}</p>;
  const seconds = Math.floor((now - browser.startedAt) / 1e6);
  const time =
    seconds < 120 ? t('seconds', { seconds }) : t('minutes', { n: Math.floor(seconds / 60) });
  return (
    <div className="load-meter side-text" data-id="load-meter">
      <b>{t('rate', { rate: roundRate(browser.rate) })}</b>
      <p className="load-note">{t('clients', { n: browser.clients, time })}</p>
      <div aria-hidden="true">
        <i style={{ width: `${percentOfResults(browser, isSuccess)}%` }} />
        <i className="failing" style={{ width: `${percentOfResults(browser, isFailure)}%` }} />
      </div>
    </div>
  );
}

/** The browser's status under load. */
export function BrowserStatus() {
  return <LoadStatus load={useLoad((s) => s.load)} />;
}
