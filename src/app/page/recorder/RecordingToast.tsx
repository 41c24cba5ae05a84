import { useEffect } from 'react';
import { CloseButton } from '../../base/kit/Button.tsx';
import { pageClock } from '../../base/kit/pageClock.ts';
import { showNotice, useRecording } from './useRecording.ts';

const SHOWN_MS = 3000;

const dismiss = (): void => showNotice(undefined);

/** Says in front of a class, where the strip is hidden, whether a slide was added. Warnings stay until they are closed. */
export function RecordingToast() {
  const notice = useRecording((state) => state.notice);
  useEffect(() => {
    return notice && !notice.tone ? pageClock.after(SHOWN_MS, dismiss) : undefined;
  }, [notice]);
  return (
    notice && (
      <p className="toast flex-row" role="alert">
        {notice.text}
        <CloseButton size="small" onClick={dismiss} />
      </p>
    )
  );
}
