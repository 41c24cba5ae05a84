import { RotateCw } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import type { RequestPath } from '../../../../../protocol/requestPath.ts';
import { Mark } from '../../../../base/kit/Mark.tsx';
import { SLOTS } from '../../../../views/traffic/path/tally.ts';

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
    <span className="retried" style={{ width: size, height: size }}>
      <RotateCw size={size * 0.56} strokeWidth={3} aria-hidden />
    </span>
  );
}

interface Props {
  readonly requests: readonly RequestPath[];
  /** The results are not shown yet. */
  readonly isBefore: boolean;
}

/** The results of a step's requests, in a row for each mode of kube-proxy. */
export function RequestRows({ requests, isBefore }: Props) {
  const { t } = useTranslation('lecture');
  const modes = [...new Set(requests.map((r) => r.setting.mode))];
  return (
    <div className="slide-card slide-requests">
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
            <output className={failed > 0 && !isBefore ? 'failed' : undefined}>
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
    </div>
  );
}
