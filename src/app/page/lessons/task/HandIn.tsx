import { Check, Download } from 'lucide-react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../../base/kit/Button.tsx';
import { Dialog } from '../../../base/kit/Dialog.tsx';
import '../../../base/kit/fields.css';
import { exportProgress } from '../../curriculum/progressFile.ts';
import { setProgress, useProgress } from '../../curriculum/progress.ts';
import './handIn.css';

/** At a lesson's end: asks for the student's name, and saves the progress file for the teacher. */
export function HandIn() {
  const { t } = useTranslation('lessons');
  const name = useProgress((p) => p.name);
  const [open, setOpen] = useState(false);
  const [isSaved, setSaved] = useState(false);
  const Icon = isSaved ? Check : Download;
  const onClose = (): void => setOpen(false);
  const save = (): void => {
    exportProgress();
    setSaved(true);
    onClose();
  };
  return (
    <>
      <Button
        look="bare"
        icon={Icon}
        aria-haspopup="dialog"
        onClick={() => setOpen(true)}
        data-id="lesson/hand-in"
      >
        {t(isSaved ? 'handIn.saved' : 'handIn')}
      </Button>
      {open && (
        <Dialog
          className="hand-in fields"
          title={t('handIn.title')}
          about={t('handIn.about')}
          onClose={onClose}
        >
          <form
            className="flex-wrap"
            onSubmit={(e) => {
              e.preventDefault();
              save();
            }}
          >
            <label>
              {t('progress.name')}
              <input
                maxLength={80}
                placeholder={t('handIn.name')}
                value={name}
                onChange={(e) => setProgress({ name: e.target.value })}
              />
            </label>
            <Button onClick={onClose}>{t('close')}</Button>
            <Button look="primary" type="submit">
              {t('handIn.save')}
            </Button>
          </form>
        </Dialog>
      )}
    </>
  );
}
