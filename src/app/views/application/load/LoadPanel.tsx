import { useTranslation } from 'react-i18next';
import { isFailure } from '../../../../protocol/outcome.ts';
import type { LoadResult } from '../../../../protocol/load.ts';
import { formatNumber } from '../../../base/kit/formatNumber.ts';
import { Mark } from '../../../base/kit/Mark.tsx';
import { isSuccess } from './loadBeat.ts';
import { useLoad } from './loadStore.ts';
import './load.css';

const ms = (us: number): string =>
  us < 950 ? (us / 1000).toFixed(1) : formatNumber(Math.round(us / 1000));

function Result({ result }: { result: LoadResult }) {
  const { t } = useTranslation('stream');
  const { status, outcome, calls, medianUs, slowestUs } = result;
  return (
    <li data-id={`load-result/${status}`}>
      <Mark name={isSuccess(status) ? 'ready' : isFailure(status) ? 'error' : 'notready'} />
      {status < 0 ? <span>{t('noAnswer')}</span> : <code>{status}</code>}
      <b>{t('requests', { count: calls, n: formatNumber(calls) })}</b>
      {slowestUs > 0 && (
        <p>
          {status < 0
            ? t([`outcome.${outcome}`, 'outcome.other'])
            : t('times', { median: ms(medianUs), slowest: ms(slowestUs) })}
        </p>
      )}
    </li>
  );
}

/** The requests of the browser's load, by their HTTP answer. */
export function LoadPanel() {
  const { t } = useTranslation('stream');
  const results = useLoad((s) => s.browser?.results);
  if (!results?.length) return null;
  return (
    <section className="load-results" aria-label={t('got')}>
      <h3>{t('got')}</h3>
      <ul>
        {results.map((r) => (
          <Result key={r.status} result={r} />
        ))}
      </ul>
    </section>
  );
}
