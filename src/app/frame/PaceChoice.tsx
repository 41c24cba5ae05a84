import { useTranslation } from 'react-i18next';
import type { Pace } from '../../protocol/Pace.ts';
import { choosePace } from '../session/choosePace.ts';
import { useView } from '../stores/viewStore.ts';

const PACES: readonly Pace[] = ['story', 0.1, 1, 10, 100, 1000, 'max'];
/** Left out where the bar is narrow; the chosen one always stays. */
const SPARE = new Set<Pace>([0.1, 10, 1000]);

/** How fast the cluster's clock runs. */
export function PaceChoice() {
  const { t } = useTranslation('frame');
  const pace = useView((s) => s.pace);

  return (
    <div className="seg" role="radiogroup" aria-label={t('pace')}>
      {PACES.map((p) => (
        <label
          key={p}
          data-id={`pace/${p}`}
          className={`${p === pace ? 'on' : ''} ${SPARE.has(p) && p !== pace ? 'hide-s' : ''}`}
        >
          <input type="radio" name="pace" checked={p === pace} onChange={() => choosePace(p)} />
          {p === 'story' || p === 'max' ? t(p) : `×${p}`}
        </label>
      ))}
    </div>
  );
}
