import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { computedKey } from '../../base/kit/translate.ts';
import type {
  MetricCalculation,
  ScalingDecision,
} from '../../../engine/api/metrics/ScalingDecision.ts';
import { clockParts } from '../../base/kit/clock.ts';
import { useAsked } from '../../base/session/useAsked.ts';
import { useSampleTick } from '../../base/stores/useSampleTick.ts';
import '../../base/kit/fields.css';
import './scaling.css';

/** Parts of upstream's errors, by the key of their explanation. */
const HINTS = {
  noServer: 'could not find the requested resource (get pods.metrics',
  serverDown: 'currently unable to handle',
  noRequest: 'request for ',
  noAdapter: 'custom metrics API',
  noExternal: 'external metrics API',
  noSample: 'no metrics returned',
  unready: 'pods might be unready',
};

const short = (n: number): number => Number(n.toFixed(3));
const clock = (at: number): string => clockParts(at)[0];

function Failure({ message }: { message: string }) {
  const { t } = useTranslation('usage');
  const hint = Object.entries(HINTS).find(([, part]) => message.includes(part))?.[0];
  return (
    <>
      {hint && <p className="held warning-note">{t(computedKey(`usage:hint.${hint}`))}</p>}
      <p className="mono dim">{message}</p>
    </>
  );
}

function Calculation({
  c,
  tolerances,
}: { c: MetricCalculation } & Pick<ScalingDecision, 'tolerances'>) {
  const { t } = useTranslation('usage');
  const ratio = short(c.adjustedRatio ?? c.ratio);
  const counts = { unready: c.unready, missing: c.missing, ratio };
  const assumption = c.ratio > 1 ? 'assumeIdle' : 'assumeBusy';
  return (
    <>
      <p>{t('ratio', { value: c.value, target: c.target, ratio: short(c.ratio) })}</p>
      {c.unready + c.missing > 0 && (
        <p>{t(c.adjustedRatio === undefined ? 'leftOut' : assumption, counts)}</p>
      )}
      <p>
        {c.kept
          ? t(`kept.${c.kept}`, { low: short(1 - tolerances.down), high: short(1 + tolerances.up) })
          : t('product', { ratio, count: c.pods, product: short(ratio * c.pods) })}
      </p>
    </>
  );
}

function Steps({ d }: { d: ScalingDecision }) {
  const { t } = useTranslation('usage');
  const direction = (d.stabilized ?? 0) > (d.proposed ?? 0) ? 'down' : 'up';
  return (
    <ol className="scaling-steps divided prose">
      {d.metrics.map(({ name, result }, i) => (
        // oxlint-disable-next-line react/no-array-index-key -- a spec may repeat a metric
        <li key={i}>
          <h4 className="flex-spread">
            {t('metric', { name })} <b>{typeof result === 'string' ? '–' : result.replicas}</b>
          </h4>
          {typeof result === 'string' ? (
            <Failure message={result} />
          ) : (
            <Calculation c={result} tolerances={d.tolerances} />
          )}
        </li>
      ))}
      {d.metrics.length > 1 && (
        <li>
          <h4 className="flex-spread">
            {t('highest')} <b>{d.proposed ?? '–'}</b>
          </h4>
          {d.proposed === undefined && <p className="held warning-note">{t('incomplete')}</p>}
        </li>
      )}
      {d.stabilized !== undefined && (
        <li>
          <h4 className="flex-spread">
            {t('window')} <b>{d.stabilized}</b>
          </h4>
          {d.heldUntil && (
            <p className="held warning-note">
              {t(`held.${direction}`, { until: clock(d.heldUntil) })}
            </p>
          )}
        </li>
      )}
      <li>
        <h4 className="flex-spread">
          {t(d.error ? 'unchanged' : 'limits')} <b>{d.desired}</b>
        </h4>
        {d.limit && <p className="held warning-note">{t(computedKey(`usage:limit.${d.limit}`))}</p>}
        {d.error && !d.error.startsWith('invalid metrics') && <Failure message={d.error} />}
      </li>
    </ol>
  );
}

/** The arithmetic of an autoscaler's last decision or of an earlier rescale. `of` is `default/web`. */
export function ScalingSection({ of }: { of: string }) {
  const { t } = useTranslation('usage');
  const { value } = useAsked({ ask: 'scaling', key: of }, useSampleTick(1));
  const [chosen, choose] = useState(0);
  if (!value) return null;
  const earlier = value.slice(1).find((d) => d.at === chosen);
  const shown = earlier ?? value[0];
  return (
    <section aria-label={t('decision')} className="usage fields">
      <h3>{t('decision')}</h3>
      {shown ? (
        <>
          <select
            aria-label={t('chooseDecision')}
            value={earlier?.at ?? 0}
            onChange={(e) => choose(Number(e.currentTarget.value))}
          >
            {value.map(({ at, current, desired }, i) => (
              <option key={i && at} value={i && at}>
                {clock(at)} · {t(current === desired ? 'stays' : 'scales', { current, desired })}
              </option>
            ))}
          </select>
          <Steps d={shown} />
        </>
      ) : (
        <p className="prose">{t('noDecision')}</p>
      )}
    </section>
  );
}
