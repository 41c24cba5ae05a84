import { Pencil, Trash2 } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { savedAt } from './savedAt.ts';
import type { ListedWork } from './savedWork.ts';

const NAME_MAX = 80;
const COUNTED = ['nodes', 'pods', 'files'] as const;
const ICON = { size: 16, strokeWidth: 1.75, 'aria-hidden': true } as const;

type Question = 'rename' | 'delete' | undefined;

interface Props {
  readonly work: ListedWork;
  readonly asked: Question;
  readonly onAsk: (question: Question) => void;
  readonly onOpen: () => void;
  readonly onRename: (name: string) => void;
  readonly onDelete: () => void;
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
export function WorkItem({ work, asked, onAsk, onOpen, onRename, onDelete }: Props) {
  const { t, i18n } = useTranslation(['keep', 'frame']);
  const item = useQuestionFocus(asked);
  const { at, openIn, contents } = work;
  const counts = contents
    ? COUNTED.map((what) => t(`item.${what}`, { count: contents[what] }))
    : [];
  const name = work.name || t('frame:untitledWork');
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
    <li ref={item} data-id={`work/${work.id}`} aria-current={openIn === 'thisTab' || undefined}>
      {asked === 'rename' ? (
        <form action={rename}>
          <input
            name="name"
            aria-label={t('item.name')}
            defaultValue={work.name}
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
            <small>
              {[at > 0 && savedAt(at, i18n.language), ...counts, openIn && t(`item.${openIn}`)]
                .filter(Boolean)
                .join(' · ')}
            </small>
          )}
        </div>
      )}
      {asked === 'delete' && (
        <div className="saved-work-actions">
          {cancel}
          <button type="button" className="danger" onClick={onDelete}>
            {t('item.deleteNow')}
          </button>
        </div>
      )}
      {!asked && openIn !== 'otherTab' && (
        <div className="saved-work-actions">
          {!openIn && (
            <button type="button" aria-label={t('item.openNamed', { name })} onClick={onOpen}>
              {t('item.open')}
            </button>
          )}
          {(['rename', 'delete'] as const).map((question) => (
            <button
              key={question}
              type="button"
              className="btn bare"
              data-id={`work/${question}`}
              aria-label={t(`item.${question}`, { name })}
              title={t(`item.${question}`, { name })}
              onClick={() => onAsk(question)}
            >
              {question === 'rename' ? <Pencil {...ICON} /> : <Trash2 {...ICON} />}
            </button>
          ))}
        </div>
      )}
    </li>
  );
}
