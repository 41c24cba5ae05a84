import { Globe } from 'lucide-react';
import { use } from 'react';
import { useTranslation } from 'react-i18next';
import { computedKey } from '../../../base/kit/translate.ts';
import { DiagramActivity } from '../diagram/Activity.ts';
import { isGood } from '../request/results.ts';

/** Takes the place of the page's browser: what was requested, and at the last stop the result. */
export function RequestLine() {
  const { t } = useTranslation('request');
  const { journey, stop } = use(DiagramActivity);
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
      {stop + 1 === journey.stops.length && (
        <b data-good={isGood(journey)}>
          {answer
            ? `${answer.status} ${answer.reason}`
            : t(computedKey(`request:result.${outcome}`))}
        </b>
      )}
    </p>
  );
}
