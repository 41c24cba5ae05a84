import { Globe } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import type { Journey } from '../../../../protocol/journey.ts';
import { computedKey } from '../../../base/kit/translate.ts';
import { useRequest } from '../request/requestStore.ts';
import { isGood } from '../request/results.ts';

/** Takes the place of the page's browser: what was requested, and at the last stop the result. */
export function RequestLine({ journey }: { journey: Journey | undefined }) {
  const { t } = useTranslation('request');
  const hasEnded = useRequest((s) => s.stop + 1 === journey?.stops.length);
  // A compared state without a request keeps the line's room.
  if (!journey)
    return (
      <p className="slide-request flex-row" style={{ visibility: 'hidden' }}>
        <code className="surface">GET</code>
      </p>
    );
  const { client, method, host, path, answer, outcome } = journey;
  return (
    <p className="slide-request flex-row">
      {client || <Globe aria-hidden />}
      <code className="cut surface">
        {method} {host}
        {path}
      </code>
      {hasEnded && (
        <b data-good={isGood(journey)}>
          {answer
            ? `${answer.status} ${answer.reason}`
            : t(computedKey(`request:result.${outcome}`))}
        </b>
      )}
    </p>
  );
}
