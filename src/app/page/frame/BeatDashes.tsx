import { useTranslation } from 'react-i18next';
import { Button } from '../../base/kit/Button.tsx';
import { drawsBeats } from '../../base/stores/Claims.ts';
import { director } from '../../base/stores/Director.ts';
import { useScene } from '../../base/stores/sceneStore.ts';

/** The beats of a view's scene: a dash for each, which jumps to it. */
export function BeatDashes() {
  const { t } = useTranslation('story');
  const { owner, scene, beat } = useScene();
  if (!scene || !drawsBeats(owner) || scene.beats.length < 2) return null;
  const show = (i: number): void => {
    director.pause();
    director.captions.goTo(i);
  };
  return (
    <nav className="beat-dashes" aria-label={t('scene.beats')}>
      {[...scene.beats.entries()].map(([i, { name, params }]) => (
        <Button
          key={i}
          look="plain"
          className={i > beat ? 'later' : undefined}
          data-id={`beat/${i + 1}`}
          title={t(name, params)}
          aria-label={`${i + 1}. ${t(name, params)}`}
          aria-current={i === beat ? 'step' : undefined}
          onClick={() => show(i)}
        />
      ))}
    </nav>
  );
}
