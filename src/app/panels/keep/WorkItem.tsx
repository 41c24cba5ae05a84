import { Pencil, Trash2 } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { translate } from '../../base/kit/translate.ts';
import { savedAt } from './savedAt.ts';
import type { WorkEntry } from './workEntries.ts';

const NAME_MAX = 80;
const COUNTED = ['nodes', 'pods', 'files'] as const;
const ICON = { size: 16, strokeWidth: 1.75, 'aria-hidden': true } as const;

/** What an entry is asking: its new name, or whether to delete it permanently. */
export type Question = 'rename' | 'delete' | undefined;

interface Props {
  readonly entry: WorkEntry;
  readonly asked: Question;
  readonly onAsk: (question: Question) => void;
  readonly onOpen: () => void;
  readonly onRename: (name: string) => void;
  /** Moves it to the trash. Without this, Delete asks and then calls `onErase`. */
  readonly onRemove: (() => void) | undefined;
  readonly onRestore: () => void;
  readonly onErase: () => void;
}

/** Returns the name under which an entry is listed. */
export function entryName({ name, kind }: WorkEntry): string {
  return name || translate(kind === 'progress' ? 'keep:kind.progress' : 'frame:untitledWork');
}

function Details({ entry }: Pick<Props, 'entry'>) {
  const { kind, at, contents, slides, copy, owner, openIn, removed, error, choose } = entry;
  const { t, i18n } = useTranslation('keep');
  if (kind === 'unreadable') return <small>{error ?? t('item.corrupted')}</small>;
  const when = removed
    ? [t(`kind.${kind}`), t(`trash.${removed.reason}`, { at: savedAt(removed.at, i18n.language) })]
    : [copy && t('item.copy', { number: copy }), at > 0 && savedAt(at, i18n.language)];
  const counts = COUNTED.map((what) => {
    const count = contents?.[what];
    return count !== undefined && t(`item.${what}`, { count });
  });
  const details = [
    owner !== undefined && t(owner ? 'item.owner' : 'item.otherOwner', { name: owner }),
    ...when,
    ...counts,
    slides !== undefined && t('item.slides', { count: slides }),
    choose && t('item.unresolved'),
    openIn && t(`item.${openIn}`),
  ];
  return <small>{details.filter(Boolean).join(' · ')}</small>;
}

/** Moves the focus into a question, and back to the button that asked it. */
function useQuestionFocus(asked: Question) {
  const item = useRef<HTMLLIElement>(null);
  useEffect(() => {
    const element = item.current;
    if (!asked || !element) return undefined;
    const first = element.querySelector<HTMLElement>('input, [data-id="work/cancel"]');
    first?.focus();
    if (first instanceof HTMLInputElement) first.select();
    return () => element.querySelector<HTMLElement>(`[data-id="work/${asked}"]`)?.focus();
  }, [asked]);
  return item;
}

/** One entry of the saved work: its name and date, and what can be done with it. */
export function WorkItem(props: Props) {
  const { entry, asked, onAsk, onOpen, onRename, onRemove, onRestore, onErase } = props;
  const { t } = useTranslation('keep');
  const item = useQuestionFocus(asked);
  const name = entryName(entry);
  const iconButton = (
    action: 'rename' | 'delete',
    label: string,
    onClick = () => onAsk(action),
  ) => (
    <button
      type="button"
      className="btn bare"
      data-id={`work/${action}`}
      aria-label={label}
      title={label}
      onClick={onClick}
    >
      {action === 'rename' ? <Pencil {...ICON} /> : <Trash2 {...ICON} />}
    </button>
  );
  const cancel = (
    <button type="button" data-id="work/cancel" onClick={() => onAsk(undefined)}>
      {t('item.cancel')}
    </button>
  );
  const rename = (form: FormData): void => {
    onRename((form.get('name') as string).trim());
    onAsk(undefined);
  };
  return (
    <li
      ref={item}
      data-id={`work/${entry.id}`}
      aria-current={entry.openIn === 'thisTab' || undefined}
    >
      {asked === 'rename' ? (
        <form action={rename}>
          <input
            name="name"
            aria-label={t('item.name')}
            defaultValue={entry.name}
            maxLength={NAME_MAX}
            autoComplete="off"
          />
          {cancel}
          <button type="submit" className="primary">
            {t('item.save')}
          </button>
        </form>
      ) : (
        <div className="saved-work-name">
          <b>{name}</b>
          {asked === 'delete' ? (
            <small role="alert">{t('item.sure')}</small>
          ) : (
            <Details entry={entry} />
          )}
        </div>
      )}
      {asked === 'delete' && (
        <div className="saved-work-actions">
          {cancel}
          <button type="button" className="danger" onClick={onErase}>
            {t('item.deleteNow')}
          </button>
        </div>
      )}
      {!asked && entry.erase && (
        <div className="saved-work-actions">
          {entry.choose && (
            <button
              type="button"
              aria-label={t('item.chooseNamed', { name })}
              onClick={entry.choose}
            >
              {t('item.choose')}
            </button>
          )}
          {entry.open && (
            <button type="button" aria-label={t('item.openNamed', { name })} onClick={onOpen}>
              {t('item.open')}
            </button>
          )}
          {entry.restore && (
            <button type="button" aria-label={t('item.restoreNamed', { name })} onClick={onRestore}>
              {t('item.restore')}
            </button>
          )}
          {entry.rename && iconButton('rename', t('item.rename', { name }))}
          {iconButton('delete', t(onRemove ? 'item.delete' : 'item.erase', { name }), onRemove)}
        </div>
      )}
    </li>
  );
}
