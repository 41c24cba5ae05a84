import { OctagonX, TriangleAlert } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { computedKey } from '../../base/kit/translate.ts';
import type { Problem } from '../../../course/lessons/readDocument.ts';
import { Button } from '../../base/kit/Button.tsx';

const SHOWN_MAX = 20;
const DETAIL_MAX = 500;

/** The mistakes of a file, each at its line. With `onLine` the places are buttons. */
export function Problems({
  problems,
  areWarnings,
  onLine,
}: {
  problems: readonly Problem[];
  /** The file opens in spite of them. */
  areWarnings?: boolean;
  onLine?: (line: number) => void;
}) {
  const { t } = useTranslation('lessons');
  if (problems.length === 0) return null;
  const Icon = areWarnings ? TriangleAlert : OctagonX;
  return (
    <div className={`lesson-problems ${areWarnings ? 'warning-note' : 'error-note'}`} role="alert">
      {problems.slice(0, SHOWN_MAX).map(({ file, line, code, detail }, i) => {
        const place = [file, line > 0 && t('line', { line })].filter(Boolean).join(', ');
        return (
          <p key={i}>
            <Icon size={16} className="ic" aria-hidden />
            {onLine ? (
              <Button look="link" onClick={() => onLine(line)}>
                {place}
              </Button>
            ) : (
              place && <b>{place}</b>
            )}
            <span className="grow">
              {t(computedKey(`lessons:problem.${code}`), { detail: detail.slice(0, DETAIL_MAX) })}
            </span>
          </p>
        );
      })}
    </div>
  );
}
