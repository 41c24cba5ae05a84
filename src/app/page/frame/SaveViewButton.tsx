import { SavePictureButton } from '../../base/kit/picture/SavePictureButton.tsx';
import { useScene } from '../../base/stores/sceneStore.ts';
import { useView } from '../../base/stores/viewStore.ts';
import { useBegun } from './useBegun.ts';

const shownView = (): HTMLElement | null =>
  document.querySelector('.cplane') ??
  document.querySelector(':is(.map-area, .narrow) [id^="panel-"]');

/** Saves the shown view as a picture. The first screen does without it, and a scene has its own. */
export function SaveViewButton() {
  const name = useView((s) => (s.inPlace === 'controlplane' ? s.inPlace : s.view));
  const isBegun = useBegun();
  const isCovered = useScene(({ scene }) => scene?.Large !== undefined && !scene.OnMap);
  const className = isCovered ? 'covered' : '';
  return (
    (isBegun || name !== 'cluster') && <SavePictureButton of={shownView} {...{ name, className }} />
  );
}
