import { CloseButton } from '../../base/kit/Button.tsx';
import { useCloseWhenRead } from '../../base/kit/closeWhenRead.ts';
import { showNotice, useRecording } from './useRecording.ts';

const SHOWN_MS = 3000;

const dismiss = (): void => showNotice(undefined);

/** Says in front of a class, where the strip is hidden, whether a slide was added. Warnings stay until they are closed. */
export function RecordingToast() {
  const notice = useRecording((state) => state.notice);
  const ref = useCloseWhenRead<HTMLParagraphElement>(!notice?.tone && notice, dismiss, SHOWN_MS);
  return (
    notice && (
      <p ref={ref} className="toast flex-row" role="alert">
        {notice.text}
        <CloseButton size="small" onClick={dismiss} />
      </p>
    )
  );
}
