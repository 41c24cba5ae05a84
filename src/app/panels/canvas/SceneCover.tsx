import { X } from 'lucide-react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { SavePictureButton } from '../../base/kit/picture/SavePictureButton.tsx';
import { useSize } from '../../base/kit/useSize.ts';
import { director } from '../../base/stores/Director.ts';
import { can } from '../../base/stores/permissions.ts';
import { useScene } from '../../base/stores/sceneStore.ts';
import { Button } from '../../base/kit/Button.tsx';
import { BeatBar } from './BeatBar.tsx';
import { Controls } from '../../base/draw/Controls.tsx';
import './sceneCover.css';

/** In a smaller place, a scene that the user has opened covers the other panels too, px. */
const ROOMY = { width: 700, height: 400 };

/** Covers the map with the open scene. With `always` also one that could play on the map. */
export function SceneCover({ always = false }: { always?: boolean }) {
  const { t } = useTranslation('story');
  const { scene, beat } = useScene();
  const [cover, setCover] = useState<HTMLElement | null>(null);
  const { width, height } = useSize(cover?.parentElement ?? null);
  if (!scene?.Large || (scene.OnMap && !always)) return null;
  const isCramped = width > 0 && (width < ROOMY.width || height < ROOMY.height);
  return (
    <div
      className={isCramped && director.scenes.hop === 0 ? 'scene-cover enlarged' : 'scene-cover'}
      data-scene={scene.kind}
      ref={setCover}
    >
      <div className="scene-box">
        <scene.Large beat={beat} />
      </div>
      <BeatBar scene={scene} beat={beat} />
      {/* An embed has no Share menu. */}
      {!can('saveWork') && (
        <SavePictureButton
          of={(button) => button.parentElement}
          name={`${scene.kind}-${beat + 1}`}
          className="scene-save"
        />
      )}
      <Controls>
        <Button
          look="bare"
          className="scene-close"
          data-id="button/close-scene"
          aria-label={t('scene.close')}
          onClick={() => director.scenes.close()}
        >
          <X size={18} aria-hidden="true" />
        </Button>
      </Controls>
    </div>
  );
}
