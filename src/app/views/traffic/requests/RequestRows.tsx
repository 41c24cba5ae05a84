import { RotateCw } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import type { RequestPath } from '../../../../protocol/requestPath.ts';
import { PodCard, ServiceCard } from '../../../base/draw/cards.tsx';
import { type Condition, READY } from '../../../base/draw/things.ts';
import { Card } from '../../../base/kit/Card.tsx';
import { Mark } from '../../../base/kit/Mark.tsx';
import { SLOTS } from '../path/tally.ts';

const BACKENDS_MAX = 3;
const RESULTS = ['answered', 'retried', 'failed'] as const;
type Result = (typeof RESULTS)[number];

function resultOf({ ok, dials }: RequestPath): Result {
  if (!ok) return 'failed';
  return dials.length > 1 ? 'retried' : 'answered';
}

function ResultMark({ result, size }: { result: Result; size: number }) {
  if (result !== 'retried')
    return <Mark name={result === 'failed' ? 'error' : 'ready'} size={size} />;
  return (
    <span className="retried centring" style={{ width: size, height: size }}>
      <RotateCw size={size * 0.56} strokeWidth={3} aria-hidden />
    </span>
  );
}

/** The Pods behind the Service, and which of them have refused a connection. */
function Backends({ requests }: Pick<RowsProps, 'requests'>) {
  const { t } = useTranslation('lecture');
  const refusing = requests.flatMap(({ first, dials, setting }) =>
    [first, ...dials]
      .filter((a) => a.end === 'refused')
      .map((a) => setting.backends[a.backend]?.name),
  );
  const { service, backends = [] } = requests[0]?.setting ?? {};
  const conditionOf = ({ name, ready }: (typeof backends)[number]): Condition | undefined => {
    if (refusing.includes(name)) return { class: 'failed', status: 'Error' };
    return ready ? READY : undefined;
  };
  return (
    <p className="backends">
      {service && <ServiceCard service={service} />}→
      {backends.slice(0, BACKENDS_MAX).map((pod) => (
        <PodCard key={pod.name} pod={{ ...pod, condition: conditionOf(pod) }}>
          {refusing.includes(pod.name) && <b className="error-text">{t('backend.refuses')}</b>}
        </PodCard>
      ))}
      {backends.length > BACKENDS_MAX && `+${backends.length - BACKENDS_MAX}`}
    </p>
  );
}

export interface RowsProps {
  readonly requests: readonly RequestPath[];
  /** The results are not shown yet. */
  readonly isBefore: boolean;
}

/** The results of a step's requests, in a row for each mode of kube-proxy. */
export function RequestRows({ requests, isBefore }: RowsProps) {
  const { t } = useTranslation('lecture');
  const modes = [...new Set(requests.map((r) => r.setting.mode))];
  return (
    <Card className="slide-card grow slide-requests flex-column">
      <Backends requests={requests} />
      {modes.map((mode) => {
        const own = requests.filter((r) => r.setting.mode === mode).slice(0, SLOTS);
        const failed = own.filter((r) => !r.ok).length;
        return (
          <div key={mode}>
            <b>{mode}</b>
            {own.map((r) =>
              isBefore ? (
                <i key={r.id} />
              ) : (
                <ResultMark key={r.id} result={resultOf(r)} size={48} />
              ),
            )}
            <output className={failed > 0 && !isBefore ? 'error-text' : 'prose'}>
              {isBefore ? t('requests', { count: own.length }) : t('failures', { failed })}
            </output>
          </div>
        );
      })}
      <p>
        {RESULTS.map((result) => (
          <span key={result}>
            <ResultMark result={result} size={26} /> {t(`result.${result}`)}
          </span>
        ))}
      </p>
    </Card>
  );
}
