import { useTranslation } from 'react-i18next';
import { computedKey } from '../../../base/kit/translate.ts';
import { rectStyle } from '../../../base/kit/geometry.ts';
import type { Loser } from '../../../../protocol/journey.ts';
import type { Places } from '../Places.ts';

interface Props {
  readonly losers: readonly Loser[];
  readonly places: Places;
}

/** Shades the listeners and rules that did not take a request, and puts the reason on each. */
export function LoserTags({ losers, places }: Props) {
  const { t } = useTranslation('request');
  return losers.map(({ at, why, params }) => {
    const box = places.row(at);
    return (
      box && (
        <p key={at} className="request-loser" data-id={`loser/${at}`} style={rectStyle(box)}>
          <span className="cut">{t(computedKey(`request:lost.${why}`), params)}</span>
        </p>
      )
    );
  });
}
