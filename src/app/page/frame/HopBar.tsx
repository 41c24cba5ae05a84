import { useTranslation } from 'react-i18next';
import { plainText } from '../../../protocol/markup.ts';
import { Button } from '../../base/kit/Button.tsx';
import { director } from '../../base/stores/Director.ts';
import { usePlayback } from '../../base/stores/playback.ts';
import { useSay } from '../../base/stores/useSay.ts';

/** The progress of a presentation: a segment for each hop, which jumps to it. */
export function HopBar() {
  const { t } = useTranslation('notes');
  const lit = usePlayback((p) => p.lit);
  const hops = usePlayback((p) => p.story?.hops);
  const say = useSay();
  return (
    <nav className="hop-bar grow" aria-label={t('hops')}>
      {hops?.map((h) => {
        const name = `${h.n}. ${plainText(say(h))}`;
        return (
          <Button
            key={h.n}
            look="plain"
            label={name}
            className={`grow ${h.n > lit ? 'later' : ''} ${h.failed ? 'failed' : ''}`}
            data-id={`hop/${h.n}`}
            aria-current={h.n === lit ? 'step' : undefined}
            onClick={() => director.look(h.n)}
          />
        );
      })}
      {hops && (
        <span>
          {lit} / {hops.length}
        </span>
      )}
    </nav>
  );
}
