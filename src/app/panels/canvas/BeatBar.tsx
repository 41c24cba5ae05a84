import { useTranslation } from 'react-i18next';
import { literals, plainText } from '../../../protocol/markup.ts';
import { Button } from '../../base/kit/Button.tsx';
import { director } from '../../base/stores/Director.ts';
import type { Scene } from '../../base/stores/Scene.ts';
import { Controls } from '../../base/draw/Controls.tsx';

/** The progress of a scene: a named segment for each beat, which jumps to it. A saved picture has the sentence here. */
export function BeatBar({ scene, beat }: { scene: Scene; beat: number }) {
  const { t } = useTranslation('story');
  const now = scene.beats[beat]!;
  return (
    <nav className="beat-bar" aria-label={t('scene.beats')}>
      <Controls instead={<p>{plainText(t(now.caption, literals(now.params)))}</p>}>
        {[...scene.beats.entries()].map(([i, { name, params }]) => (
          <Button
            key={i}
            look="plain"
            className={i > beat ? 'later' : undefined}
            data-id={`beat/${i + 1}`}
            aria-current={i === beat ? 'step' : undefined}
            onClick={() => director.captions.goTo(i)}
          >
            {t(name, params)}
          </Button>
        ))}
      </Controls>
    </nav>
  );
}
