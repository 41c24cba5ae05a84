import { useEffect } from 'react';
import { late } from '../../base/kit/late.tsx';
import { useIsOpen } from '../../base/item/itemStore.ts';
import { useView } from '../../base/stores/viewStore.ts';
import { LiveBar } from '../lectures/LectureTools.tsx';
import { LectureView } from '../lectures/LectureView.tsx';
import { RecordingToast } from './RecordingToast.tsx';
import { useRetaking } from './retaking.ts';
import { showNotice } from './useRecording.ts';

const RetakeBar = late(async () => (await import('./RetakeBar.tsx')).RetakeBar);
const SlideLinkDialog = late(
  async () => (await import('./sharing/SlideLinkDialog.tsx')).SlideLinkDialog,
);

/** The open lecture, with what the recorder adds while its cluster is live. */
export function RecordableLectureView() {
  const retaken = useRetaking();
  const isLive = useIsOpen('liveUse');
  const isPresenting = useView((view) => view.presenting);
  // The strip's last notice is not meant for the class.
  useEffect(() => {
    showNotice(undefined);
  }, []);
  return (
    <>
      <LectureView
        ShareDialog={SlideLinkDialog}
        liveBar={retaken.id ? <RetakeBar {...retaken} /> : <LiveBar />}
      />
      {isLive && !isPresenting && <RecordingToast />}
    </>
  );
}
