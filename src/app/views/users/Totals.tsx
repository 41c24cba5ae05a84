import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { LoadResult } from '../../../protocol/load.ts';
import { hasFailed } from '../../../protocol/outcome.ts';
import type { UsersAnswer } from '../../../protocol/users.ts';
import { duration } from '../../base/kit/clock.ts';
import { formatNumber } from '../../base/kit/formatNumber.ts';
import { Mark } from '../../base/kit/Mark.tsx';
import './strip.css';

interface Props {
  readonly users: UsersAnswer;
  /** The response times of the last requests. */
  readonly times?: readonly LoadResult[] | undefined;
  readonly children?: ReactNode;
}

/** The requests of a load by their HTTP status, or by the reason why they got none. */
export function Totals({ users: { totals, pod }, times, children }: Props) {
  const { t } = useTranslation('users');
  const title = pod === '' ? t('got') : t('gotPod', { pod: pod.split('/').at(-1) });
  return (
    <section className="users-totals" aria-label={title}>
      <h2>{title}</h2>
      <ul>
        {totals.map(({ result, calls }) => {
          const isStatus = typeof result === 'number';
          const own = times?.find(({ status, slowestUs }) => status === result && slowestUs > 0);
          return (
            <li key={result} data-id={`load-result/${result}`}>
              <Mark name={isStatus && !hasFailed(result) ? 'ready' : 'error'} />
              {isStatus ? <code>{result}</code> : <span>{t('noAnswer')}</span>}
              <b>{t('requests', { count: calls, n: formatNumber(calls) })}</b>
              {!isStatus && <p>{t([`outcome.${result}`, 'outcome.other'])}</p>}
              {own && (
                <p>{t('times', { median: duration(own.medianUs), p99: duration(own.p99Us) })}</p>
              )}
            </li>
          );
        })}
      </ul>
      {children}
    </section>
  );
}
