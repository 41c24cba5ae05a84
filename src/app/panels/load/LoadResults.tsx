import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { isFailure } from '../../../protocol/outcome.ts';
import type { EndlessLoad, LoadResult } from '../../../protocol/load.ts';
import { formatNumber } from '../../base/kit/formatNumber.ts';
import { Mark } from '../../base/kit/Mark.tsx';
import { isSuccess, percentOfResults } from './percentOfResults.ts';
import './loadResults.css';

const ms = (us: number): string =>
  us < 9950 ? (us / 1000).toFixed(1) : formatNumber(Math.round(us / 1000));

function Result({ result, linked }: { result: LoadResult } & Pick<Props, 'linked'>) {
  const { t } = useTranslation('loadResults');
  const { status, outcome, calls, medianUs, p99Us, slowestUs } = result;
  const count = t('requests', { count: calls, n: formatNumber(calls) });
  return (
    <li className="load-result result-row" data-id={`load-result/${status}`}>
      <Mark name={isSuccess(status) ? 'ready' : isFailure(status) ? 'error' : 'notready'} />
      {status < 0 ? <span>{t('noAnswer')}</span> : <code>{status}</code>}
      <b>{linked && !isSuccess(status) ? linked(count) : count}</b>
      {slowestUs > 0 && (
        <p className="load-note">
          {status < 0
            ? t([`outcome.${outcome}`, 'outcome.other'])
            : t('times', { median: ms(medianUs), p99: ms(p99Us), slowest: ms(slowestUs) })}
        </p>
      )}
    </li>
  );
}

/** A low pane shows only the first rows, so failures come first until they have ended. */
function currentFirst(load: EndlessLoad): readonly LoadResult[] {
  const isWell = percentOfResults(load, isSuccess) === 100;
  const rank = ({ status }: LoadResult): number => Number(isSuccess(status) !== isWell);
  return load.results.toSorted((a, b) => rank(a) - rank(b));
}

interface Props {
  readonly load: EndlessLoad;
  /** Returns a count of failures as a link. */
  readonly linked?: ((count: string) => ReactNode) | undefined;
}

/** The requests of a load, by their HTTP answer. */
export function LoadResults({ load, linked }: Props) {
  const { results, pod } = load;
  const { t } = useTranslation('loadResults');
  if (results.length === 0) return null;
  const title = pod === '' ? t('got') : t('gotPod', { pod: pod.split('/')[1] });
  return (
    <section className="load-results" aria-label={title}>
      <h2 className="subheading">{title}</h2>
      <ul>
        {currentFirst(load).map((r) => (
          <Result key={r.status} result={r} linked={linked} />
        ))}
      </ul>
    </section>
  );
}

/** The part of a running load's last ten seconds' answers that were 2xx. */
export function LoadStatus({ load }: { readonly load: EndlessLoad | undefined }) {
  if (!load?.results.length || load.stoppedAt > 0) return null;
  const percent = percentOfResults(load, isSuccess);
  return (
    <span className="flex-row nowrap" data-id="load-status">
      <Mark
        name={percent === 100 ? 'ready' : percentOfResults(load, isFailure) ? 'error' : 'notready'}
      />
      <b>{percent}%</b> <span className="dim">2xx</span>
    </span>
  );
}
