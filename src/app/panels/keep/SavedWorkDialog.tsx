import { Dialog } from 'radix-ui';
import { useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { MAX_FILES } from '../../../engine/shell/fileNames.ts';
import { CopyQuestion } from './copies/CopyQuestion.tsx';
import { DOCUMENT_KINDS } from '../../base/documents/SavedDocument.ts';
import { Button, CloseButton } from '../../base/kit/Button.tsx';
import { useStorageProblems } from '../../base/kit/storage.ts';
import { returnFocus } from '../../base/kit/followFocus.ts';
import { useCloseOnBack } from '../../base/kit/useCloseOnBack.ts';
import { useVisit } from '../../base/stores/visitStore.ts';
import { BackupButtons } from './backup/BackupButtons.tsx';
import { BackupOwners } from './backup/BackupOwners.tsx';
import { RetentionNote } from './RetentionNote.tsx';
import type { Outcome } from './useSavedWork.ts';
import { useSavedWork } from './useSavedWork.ts';
import type { WorkEntry } from './workEntries.ts';
import type { Question } from './WorkItem.tsx';
import { entryName, WorkItem } from './WorkItem.tsx';
import '../../base/kit/dialog.css';
import '../../base/kit/fields.css';
import './savedWork.css';

const SECTIONS = ['cluster', ...DOCUMENT_KINDS, 'lessonCluster', 'unreadable'] as const;

/** Stands for the whole trash where a question is about an entry. */
const TRASH = 'trash';

function scrollTo(element: HTMLElement | null): void {
  element?.scrollIntoView();
}

interface TrashProps {
  readonly isAsked: boolean;
  readonly onAsk: (isAsked: boolean) => void;
  readonly onEmpty: () => void;
}

function TrashHeader({ isAsked, onAsk, onEmpty }: TrashProps) {
  const { t } = useTranslation('keep');
  return (
    <header>
      <h3>{t('trash.title')}</h3>
      {isAsked && <small role="alert">{t('trash.sure')}</small>}
      {isAsked && (
        <button type="button" className="danger" onClick={onEmpty}>
          {t('item.deleteNow')}
        </button>
      )}
      <Button look="link" data-id="work/empty-trash" onClick={() => onAsk(!isAsked)}>
        {t(isAsked ? 'item.cancel' : 'trash.empty')}
      </Button>
    </header>
  );
}

/** Lists everything that the user has made, with the trash and backups. */
export function SavedWorkDialog({ onClose }: { onClose: () => void }) {
  const { t } = useTranslation('keep');
  const { entries = [], outcome, attempt } = useSavedWork();
  /** The entry whose name is being edited, or whose permanent deletion waits for a yes. */
  const [asked, setAsked] = useState<{ id: string; to: Question }>();
  const isFull = useStorageProblems((problems) => problems.includes('full'));
  const isAtTrash = useVisit((visit) => visit.isAtTrash);
  const content = useRef<HTMLDivElement>(null);
  const trash = entries.filter((one) => one.removed).sort((x, y) => y.removed!.at - x.removed!.at);
  const undoable = trash.find(({ id }) => id === outcome?.trashed);
  const move = (action: Promise<Outcome | void>): void => {
    // The button that has the focus goes with its entry.
    content.current?.focus();
    setAsked(undefined);
    attempt(action);
  };
  const remove = async (entry: WorkEntry): Promise<Outcome> => ({
    trashed: await entry.remove!(),
    text: t('trash.moved', { name: entryName(entry) }),
  });
  const restore = async (entry: WorkEntry): Promise<Outcome> => {
    const restored = await entry.restore!();
    const [name, count] = [entryName(entry), restored?.replaced?.length ?? 0];
    if (restored?.is === 'noRoom')
      return { text: t('trash.noRoom', { name, files: MAX_FILES }), is: 'failed' };
    return {
      text: count > 0 ? t('trash.exchanged', { name, count }) : t('trash.restored', { name }),
    };
  };
  const emptyTrash = async (): Promise<void> => {
    await Promise.all(trash.map((entry) => entry.erase!()));
  };
  const item = (entry: WorkEntry) => (
    <WorkItem
      key={entry.id}
      entry={entry}
      asked={asked?.id === entry.id ? asked.to : undefined}
      onAsk={(to) => setAsked(to && { id: entry.id, to })}
      onOpen={() => attempt(entry.open!())}
      onRename={(name) => attempt(entry.rename!(name))}
      // Moving something to the trash frees no space.
      onRemove={entry.remove && !isFull ? () => move(remove(entry)) : undefined}
      onRestore={() => move(restore(entry))}
      onErase={() => move(entry.erase!())}
    />
  );
  const section = (kind: (typeof SECTIONS)[number]) => {
    const own = entries.filter((entry) => entry.kind === kind && !entry.removed);
    return (
      own.length > 0 && (
        <section key={kind}>
          <h3>{t(`section.${kind}`)}</h3>
          <ul aria-label={t(`section.${kind}`)}>{own.map(item)}</ul>
        </section>
      )
    );
  };
  useCloseOnBack(onClose);
  return (
    <Dialog.Root open onOpenChange={(open) => !open && (asked ? setAsked(undefined) : onClose())}>
      <Dialog.Portal>
        <Dialog.Overlay className="dialog-overlay" />
        <Dialog.Content
          onCloseAutoFocus={returnFocus}
          ref={content}
          className="dialog saved-work fields"
        >
          <Dialog.Title>{t('list.title')}</Dialog.Title>
          <div className="dialog-corner">
            <CloseButton onClick={onClose} />
          </div>
          <Dialog.Description>{t(isFull ? 'list.full' : 'list.about')}</Dialog.Description>
          <div className="saved-work-lists">
            {SECTIONS.map(section)}
            {entries.length - trash.length === 1 && <p>{t('list.empty')}</p>}
            {isAtTrash && entries.length > 0 && trash.length === 0 && (
              <p ref={scrollTo}>{t('trash.none')}</p>
            )}
            {trash.length > 0 && (
              <section className="saved-work-trash" ref={isAtTrash ? scrollTo : undefined}>
                <TrashHeader
                  isAsked={asked?.id === TRASH}
                  onAsk={(isAsked) => setAsked(isAsked ? { id: TRASH, to: 'delete' } : undefined)}
                  onEmpty={() => move(emptyTrash())}
                />
                <ul aria-label={t('trash.title')}>{trash.map(item)}</ul>
              </section>
            )}
          </div>
          <output data-id="work/outcome" data-is={outcome?.is}>
            {outcome && <span>{outcome.text}</span>}
            {undoable && (
              <Button look="link" onClick={() => move(restore(undoable))}>
                {t('trash.undo')}
              </Button>
            )}
          </output>
          <CopyQuestion isInline onAnswer={() => content.current?.focus()} />
          <footer>
            <RetentionNote attempt={move} />
            <BackupOwners entries={entries} />
            <BackupButtons isBusy={outcome?.is === 'running'} attempt={attempt} />
          </footer>
        </Dialog.Content>
      </Dialog.Portal>
    </Dialog.Root>
  );
}
