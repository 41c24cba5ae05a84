import { useTranslation } from 'react-i18next';
import { Button } from '../../base/kit/Button.tsx';
import { director } from '../../base/stores/Director.ts';
import { usePlayback } from '../../base/stores/playback.ts';
import type { Hop } from '../../base/story/Hop.ts';

const HOPS: readonly Hop[] = [];
const SHOWN = 6;

function HopLink({ n }: { n: number }) {
  return (
    <Button look="link" onClick={() => director.look(n)}>
      {n}
    </Button>
  );
}

/** Renders a hop's cause and effects. */
export function HopKin({ hop }: { hop: Hop }) {
  const { t } = useTranslation('timeline');
  const hops = usePlayback((p) => p.story?.hops ?? HOPS);
  const effects = hops.filter((h) => h.because === hop.n);
  return (
    <p>
      {hop.because > 0 && (
        <>
          {t('because')} <HopLink n={hop.because} />{' '}
        </>
      )}
      {effects.length > 0 && t('ledTo')}
      {effects.slice(0, SHOWN).map((h) => (
        <span key={h.n}>
          {' '}
          <HopLink n={h.n} />
        </span>
      ))}
    </p>
  );
}
