import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { fetchClicked } from '../../../base/kit/fetchLate.ts';
import type { MenuEntry } from '../../../base/kit/LazyMenu.tsx';
import { MenuBody } from '../../../base/kit/MenuBody.tsx';
import type { MenuState } from '../../../base/kit/MenuButton.tsx';
import { shownView } from '../../../base/kit/picture/shownView.ts';
import { useScene } from '../../../base/stores/sceneStore.ts';
import { useView } from '../../../base/stores/viewStore.ts';
import { LateShareDialog } from '../../../panels/share/LateShareDialog.ts';

/** Returns the scene that covers the view, or else the view, with the middle of its file's name. */
function shownPicture(): readonly [HTMLElement | null, string] {
  const { scene, beat } = useScene.getState();
  const cover = document.querySelector<HTMLElement>('.scene-cover');
  if (scene && cover) return [cover, `${scene.kind}-${beat + 1}`];
  const { inPlace, view } = useView.getState();
  return [shownView(), inPlace === 'controlplane' ? inPlace : view];
}

function savePicture(): void {
  const [element, name] = shownPicture();
  const { view, inPlace } = useView.getState();
  const isShown = (): boolean => {
    const now = useView.getState();
    return element!.isConnected && now.view === view && now.inPlace === inPlace;
  };
  // The fonts are fetched too.
  if (element)
    void fetchClicked(async () =>
      (await import('../../../base/kit/picture/savePicture.ts')).savePicture(
        element,
        name,
        isShown,
      ),
    );
}

interface Props extends MenuState {
  readonly waits: boolean;
  /** Is undefined where no lecture can be recorded. */
  readonly onSlide: (() => void) | undefined;
}

/** The ways to pass on what the page shows: a link, a picture, or a slide. */
export function ShareEntries({ waits, onSlide, ...state }: Props) {
  const { t } = useTranslation(['menus', 'frame']);
  const [isSharing, setSharing] = useState(false);
  useEffect(() => {
    LateShareDialog.prefetch();
  }, []);
  const entries = (): readonly MenuEntry[] => {
    // A phone may show a task or the terminal in the view's place.
    const hasPicture = Boolean(shownPicture()[0]?.offsetWidth);
    const slide = { id: 'share/slide', label: t('frame:addSlide'), hint: t('slide.about') };
    return [
      { id: 'share/link', label: t('link'), hint: t('link.about'), act: () => setSharing(true) },
      {
        id: 'share/picture',
        label: t('frame:savePicture'),
        hint: hasPicture ? 'PNG' : t('noPicture'),
        disabled: !hasPicture,
        act: savePicture,
      },
      ...(onSlide ? [{ ...slide, act: onSlide }] : []),
    ];
  };
  return (
    <>
      <MenuBody {...state} entries={entries} />
      {isSharing && !waits && <LateShareDialog onClose={() => setSharing(false)} />}
    </>
  );
}
