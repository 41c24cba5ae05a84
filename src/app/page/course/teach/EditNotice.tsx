import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { Button, CloseButton } from '../../../base/kit/Button.tsx';
import { useCloseWhenRead } from '../../../base/kit/closeWhenRead.ts';
import { keyIn, meantFor } from '../../../base/kit/keys.ts';
import { dismissNotice, revisit, useEdits, versionsFor } from './editCourse.ts';

function undoOnKey(event: KeyboardEvent): void {
  const key = keyIn('slides', event);
  if ((key !== 'undo' && key !== 'redo') || meantFor(event)) return;
  // Otherwise the page would undo a command in the hidden cluster.
  event.preventDefault();
  revisit(key);
}

/** Says what the last edit did, and undoes it by a button or by the keyboard. */
export function EditNotice() {
  const { t } = useTranslation('teach');
  const notice = useEdits((edits) => edits.notice);
  useEffect(() => {
    document.addEventListener('keydown', undoOnKey);
    return () => {
      document.removeEventListener('keydown', undoOnKey);
      dismissNotice();
    };
  }, []);
  const ref = useCloseWhenRead<HTMLParagraphElement>(notice, dismissNotice);
  const back = notice?.back;
  return (
    <div aria-live="polite">
      {notice && (
        <p ref={ref} className="teach-notice toast flex-spread" data-id="teach/notice">
          <span>{notice.text}</span>
          {back && versionsFor(back).length > 0 && (
            <Button look="link" onClick={() => revisit(back)}>
              {t(back)}
            </Button>
          )}
          <CloseButton size="small" onClick={dismissNotice} />
        </p>
      )}
    </div>
  );
}
