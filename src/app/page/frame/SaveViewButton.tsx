import { useTranslation } from 'react-i18next';
import { SavePictureButton } from '../../base/kit/picture/SavePictureButton.tsx';
import { shownView } from '../../base/kit/picture/shownView.ts';
import { AddSlideButton } from '../../base/session/AddSlideButton.tsx';
import { useScene } from '../../base/stores/sceneStore.ts';
import { useView } from '../../base/stores/viewStore.ts';
import { useBegun } from './useBegun.ts';

/** Saves the shown view as a slide or a picture. The first screen does without it, and a scene has its own. */
export function SaveViewButton() {
  const { t } = useTranslation('frame');
  const name = useView((s) => (s.inPlace === 'controlplane' ? s.inPlace : s.view));
  const isBegun = useBegun();
  const isCovered = useScene(({ scene }) => scene?.Large !== undefined && !scene.OnMap);
  const className = isCovered ? 'covered' : '';
  return (
    (isBegun || name !== 'cluster') && (
      <>
        <AddSlideButton className={className}>
          <span className="view-word">{t('addSlide.short')}</span>
        </AddSlideButton>
        <SavePictureButton of={shownView} {...{ name, className }}>
          <span className="view-word">{t('savePicture.short')}</span>
        </SavePictureButton>
      </>
    )
  );
}
