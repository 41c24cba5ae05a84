import type { KeyboardEvent } from 'react';
import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { CloseButton } from '../../base/kit/Button.tsx';
import { keyIn, meantFor } from '../../base/kit/keys.ts';
import { MenuBody } from '../../base/kit/MenuBody.tsx';
import { ExperimentPicker } from './dialog/ExperimentPicker.tsx';
import { ImagePicker } from './dialog/ImagePicker.tsx';
import { SlideDialog } from './dialog/SlideDialog.tsx';
import { acceptImages } from './strip/imageActions.ts';
import { indexOfSlide, insert, travel } from './strip/slideActions.ts';
import { SlideList } from './strip/SlideList.tsx';
import { insertEntries, slideEntries } from './strip/slideMenus.ts';
import { StripHeader } from './strip/StripHeader.tsx';
import { closeOverlay, focusSlide, useStrip } from './strip/stripStore.ts';
import { useRoomForPicture } from './strip/useRoomForPicture.ts';
import { setStripOpen } from './stripOpen.ts';
import { showNotice, useRecording } from './useRecording.ts';
import '../../base/kit/fields.css';
import '../../base/kit/noteBar.css';
import './slideStrip.css';

function Alert() {
  const notice = useRecording((state) => state.notice);
  if (!notice?.tone) return null;
  return (
    <p className="recorded-alert flex-spread" role="alert" data-tone={notice.tone}>
      {notice.text}
      <CloseButton size="small" onClick={() => showNotice(undefined)} />
    </p>
  );
}

function Overlays() {
  const { t } = useTranslation('strip');
  const { overlay, selected } = useStrip();
  // After a slideshow, the dialog from which it was started must not come back.
  useEffect(() => {
    return () => closeOverlay();
  }, []);
  if (!overlay) return null;
  const close = (): void => closeOverlay(overlay);
  if (overlay.is === 'dialog')
    return <SlideDialog id={selected} field={overlay.field} onClose={close} />;
  if (overlay.is === 'picker')
    return (
      <ExperimentPicker
        onClose={close}
        onChoose={(chosen) => insert({ kind: 'experiment', text: '', ...chosen }, overlay.index)}
      />
    );
  if (overlay.is === 'imagePicker') return <ImagePicker index={overlay.index} onClose={close} />;
  const inserts = overlay.is === 'insertMenu';
  return (
    <MenuBody
      open
      name={t(inserts ? 'insertBefore' : 'menuOf', { number: indexOfSlide(selected) + 1 })}
      anchor={null}
      at={overlay.at}
      entries={() => (inserts ? insertEntries(overlay.index) : slideEntries(selected))}
      onOpen={close}
    />
  );
}

/** In the strip, Undo is about the slides. The page ignores a key whose default was prevented. */
function pressUndo(event: KeyboardEvent): void {
  const key = keyIn('slides', event);
  if ((key !== 'undo' && key !== 'redo') || meantFor(event)) return;
  event.preventDefault();
  travel(key);
  focusSlide(useStrip.getState().selected);
}

/** The slides of the lecture that is being recorded, below the page. */
export function SlideStrip() {
  const { t } = useTranslation(['strip', 'recording']);
  useRoomForPicture();
  return (
    <>
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions -- the keys come from its buttons */}
      <section
        ref={acceptImages}
        className="recorded-strip below-frame"
        aria-label={t('recording:strip')}
        data-id="recording"
        tabIndex={-1}
        onKeyDown={pressUndo}
      >
        <Alert />
        <StripHeader />
        <SlideList />
        <CloseButton label={t('hide')} onClick={() => setStripOpen(false)} />
      </section>
      <Overlays />
    </>
  );
}
