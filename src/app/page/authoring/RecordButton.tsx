import { CopyPlus } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../base/kit/Button.tsx';
import { returnToMap } from '../../base/stores/viewStore.ts';
import { leaveLecture, useOpenLecture } from '../lectures/lecturePlayer.ts';
import { setStripOpen } from '../recorder/stripOpen.ts';
import { useRecording } from '../recorder/useRecording.ts';

/** Shows the user's cluster with the strip of recorded slides. */
export function record(): void {
  // The strip is hidden during a lecture.
  if (useOpenLecture.getState()) void leaveLecture();
  setStripOpen(true);
  returnToMap();
}

/** Begins or continues the recording of a lecture. */
export function RecordButton() {
  const { t } = useTranslation('recording');
  const hasBegun = useRecording((state) => state.recording !== undefined);
  return (
    <Button look="primary" icon={CopyPlus} data-id="lecture/record" onClick={record}>
      {t(hasBegun ? 'continue' : 'strip')}
    </Button>
  );
}
