import { Dialog } from 'radix-ui';
import { useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStorageProblems } from '../../base/kit/storage.ts';
import { useVisit } from '../../base/stores/visitStore.ts';
import { deleteOpenWork, goBackTo } from './leave.ts';
import type { ListedWork } from './savedWork.ts';
import { deleteWork, listWork, renameWork } from './savedWork.ts';
import { WorkItem } from './WorkItem.tsx';
import '../../base/kit/dialog.css';
import '../../base/kit/fields.css';
import './savedWork.css';

/** Lists the work that the browser has stored, to open, rename or delete it. */
export function SavedWorkDialog({ onClose }: { onClose: () => void }) {
  const { t } = useTranslation('keep');
  const [list, setList] = useState<readonly ListedWork[]>();
  const [failure, setFailure] = useState('');
  /** The entry whose name is being edited, or whose deletion waits for a yes. */
  const [asked, setAsked] = useState<{ id: string; to: 'rename' | 'delete' }>();
  const isFull = useStorageProblems((problems) => problems.includes('full'));
  const content = useRef<HTMLDivElement>(null);
  const attempt = async (change: Promise<void>): Promise<void> => {
    setFailure('');
    await change.catch((error: Error) => setFailure(error.message));
    await listWork().then(setList, (error: Error) => setFailure(error.message));
  };
  useEffect(() => {
    const refresh = (): void => {
      listWork().then(setList, (error: Error) => setFailure(error.message));
    };
    refresh();
    // A cluster that was just replaced is stored a moment later, perhaps after the dialog has opened.
    return useVisit.subscribe(({ saved }, before) => {
      if (saved?.length !== before.saved?.length) refresh();
    });
  }, []);
  const remove = ({ id, openIn }: ListedWork): void => {
    // The button that has the focus goes with its entry.
    content.current?.focus();
    void attempt(openIn === 'thisTab' ? deleteOpenWork(id) : deleteWork(id));
  };
  const items = (isFromLesson: boolean) =>
    (list ?? [])
      .filter((work) => work.isFromLesson === isFromLesson)
      .map((work) => (
        <WorkItem
          key={work.id}
          work={work}
          asked={asked?.id === work.id ? asked.to : undefined}
          onAsk={(to) => setAsked(to && { id: work.id, to })}
          onOpen={() => void goBackTo(work.id)}
          onRename={(name) => void attempt(renameWork(work.id, name))}
          onDelete={() => remove(work)}
        />
      ));
  const fromLessons = items(true);
  return (
    <Dialog.Root open onOpenChange={(open) => !open && (asked ? setAsked(undefined) : onClose())}>
      <Dialog.Portal>
        <Dialog.Overlay className="dialog-overlay" />
        <Dialog.Content ref={content} className="dialog saved-work fields">
          <Dialog.Title>{t('list.title')}</Dialog.Title>
          <Dialog.Description>{t(isFull ? 'list.full' : 'list.about')}</Dialog.Description>
          <div className="saved-work-lists">
            <ul aria-label={t('list.title')}>{items(false)}</ul>
            {list?.length === 1 && <p>{t('list.empty')}</p>}
            {fromLessons.length > 0 && (
              <>
                <h3>{t('list.lessons')}</h3>
                <ul aria-label={t('list.lessons')}>{fromLessons}</ul>
              </>
            )}
          </div>
          {failure !== '' && <p role="alert">{t('list.failed', { reason: failure })}</p>}
          <footer>
            <small>{t('list.where')}</small>
            <button type="button" onClick={onClose}>
              {t('close')}
            </button>
          </footer>
        </Dialog.Content>
      </Dialog.Portal>
    </Dialog.Root>
  );
}
