import { useTranslation } from 'react-i18next';
import { director } from '../../base/stores/Director.ts';
import type { Scene } from '../../base/stores/Scene.ts';

/** The progress of a scene: a named segment for each beat, which jumps to it. */
export function BeatBar({ scene, beat }: { scene: Scene; beat: number }) {
  const { t } = useTranslation('story');
  return (
    <nav className="beat-bar" aria-label={t('scene.beats')}>
      {[...scene.beats.entries()].map(([i, { name, params }]) => (
        <button
          key={i}
          type="button"
          className={i > beat ? 'later' : undefined}
          data-id={`beat/${i + 1}`}
          aria-current={i === beat ? 'step' : undefined}
          onClick={() => director.captions.goTo(i)}
        >
          {t(name, params)}
        </button>
      ))}
    </nav>
  );
}
