import { useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { DESCRIPTION_MAX } from '../../../engine/api/core/pod/descriptionText.ts';
import type { DescriptionEffect, ImageEntry } from '../../../protocol/imageAnswers.ts';
import { literals } from '../../../protocol/markup.ts';
import { Button } from '../../base/kit/Button.tsx';
import { Dialog } from '../../base/kit/Dialog.tsx';
import { RichText } from '../../base/kit/RichText.tsx';
import { session } from '../../base/session/session.ts';
import { useAsked } from '../../base/session/useAsked.ts';
import type { FormValues, Mistake } from './draft.ts';
import { draftOf, readDraft } from './draft.ts';
import { DraftFields, MISTAKE_ID } from './DraftFields.tsx';
import '../../base/kit/fields.css';
import './describeDialog.css';

/** Keeps the last answer while the next is on its way, so that the form does not jump at each key. */
function useEffectOf(image: string, description: string): Partial<DescriptionEffect> {
  const { value } = useAsked({ ask: 'descriptionEffect', image, description }, 0);
  const [last, setLast] = useState(value);
  if (value && value !== last) setLast(value);
  return last ?? {};
}

function focusField(form: HTMLFormElement | null, { field }: Mistake): void {
  const input = form?.querySelector<HTMLElement>(`[name=${field}]`);
  input?.closest('details')?.setAttribute('open', '');
  input?.focus();
  input?.scrollIntoView({ block: 'nearest' });
}

interface Props {
  readonly entry: ImageEntry;
  readonly onClose: () => void;
}

/** The form for what an image and tag does. */
export function DescribeDialog({ entry, onClose }: Props) {
  const { t } = useTranslation('describe');
  const { image, isAbsent } = entry;
  const form = useRef<HTMLFormElement>(null);
  const [draft, setDraft] = useState(() =>
    draftOf(entry.description || (isAbsent ? 'tag=missing' : '')),
  );
  const [error, setError] = useState<{ text: string; field?: Mistake['field'] }>();
  const typed = readDraft(draft);
  const {
    restarts = 0,
    annotated = 0,
    startEstimate,
  } = useEffectOf(image, typeof typed === 'string' ? typed : entry.description);
  const store = (description: string): void => {
    session.separate();
    session
      .order({ ask: 'command', command: { do: 'describeImage', image, description } })
      .then(onClose, ({ message }: Error) => setError({ text: message }));
  };
  const save = (saved: FormValues): void => {
    const read = readDraft(saved);
    if (typeof read === 'string') return store(read || (isAbsent ? 'tag=exists' : ''));
    const { field, word } = read;
    setError({
      field,
      text: t(`invalid.${field}`, { word: word.slice(0, 40), most: DESCRIPTION_MAX }),
    });
    return focusField(form.current, read);
  };
  const saveEstimate = (): void => {
    const start = `${startEstimate}s`;
    save({
      ...draft,
      values: { ...draft.values, start, other: `${draft.values.other} start=${start}` },
    });
  };
  return (
    <Dialog
      className="describe-dialog"
      title={<RichText text={t('title', literals({ image }))} />}
      about={t('about')}
      onClose={onClose}
      onOpenAutoFocus={(e) => {
        e.preventDefault();
        form.current?.querySelector<HTMLElement>(':checked')?.focus();
      }}
    >
      <form
        id="describe-form"
        ref={form}
        onSubmit={(e) => {
          e.preventDefault();
          save(draft);
        }}
      >
        <DraftFields
          draft={draft}
          invalid={error?.field}
          onChange={(changed) => {
            setDraft(changed);
            setError(undefined);
          }}
        />
        {startEstimate !== undefined && (
          <p>
            {t('estimate', { seconds: startEstimate })}{' '}
            <Button look="link" onClick={saveEstimate}>
              {t('saveEstimate')}
            </Button>
          </p>
        )}
        {annotated > 0 && (
          <p className="warning-note">
            <RichText text={t('annotated', { count: annotated })} />
          </p>
        )}
      </form>
      {error ? (
        <p key="error" id={MISTAKE_ID} className="error-text" role="alert">
          {error.text}
        </p>
      ) : (
        <p>
          {restarts > 0 ? t('restarts', { count: restarts }) : t('noRestart')} {t('unchanged')}
        </p>
      )}
      <footer>
        {entry.description && (
          <Button look="link" onClick={() => store('')}>
            {t('remove')}
          </Button>
        )}
        <Button size="large" onClick={onClose}>
          {t('cancel')}
        </Button>
        <Button size="large" look="primary" type="submit" form="describe-form">
          {t('save')}
        </Button>
      </footer>
    </Dialog>
  );
}
