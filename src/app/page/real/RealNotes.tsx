import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { NAMESPACE_NAME, REAL_LIMITS } from '../../../protocol/real.ts';
import { Button } from '../../base/kit/Button.tsx';
import '../../base/kit/fields.css';
import { useReal } from '../../base/stores/realStore.ts';
import { useContact } from './contact.ts';

/** Says why the picture is old, and which kinds it lacks. */
export function RealNotes() {
  const { t } = useTranslation('real');
  const contact = useContact();
  const { error, unreadable, heardAt } = useReal()!;
  return (
    <div className="real-notes">
      {(contact === 'lost' || contact === 'stopped') && (
        <p role="alert" data-id="real/lost">
          <b>{t(contact)}</b> {contact === 'lost' && <samp>{error}</samp>}
        </p>
      )}
      {unreadable.length > 0 && heardAt > 0 && (
        <p data-id="real/unreadable">
          <b>{t('unreadable')}</b> {unreadable.join(', ')}. {t('unreadable.means')}
        </p>
      )}
    </div>
  );
}

interface AskProps {
  readonly onChoose: (namespace: string) => void;
  /** Is given when there is a picture to return to. */
  readonly onCancel: (() => void) | undefined;
}

/** Asks for a Namespace: the cluster is too large, these Pods may not be read, or Namespaces cannot be listed. */
export function AskNamespace({ onChoose, onCancel }: AskProps) {
  const { t } = useTranslation('real');
  const { state, namespaces, error } = useReal()!;
  const [name, setName] = useState('');
  return (
    <form
      className="real-ask fields spaced"
      onSubmit={(e) => {
        e.preventDefault();
        onChoose(name);
      }}
    >
      <h2>{t('ask')}</h2>
      {state === 'tooLarge' && <p>{t('ask.tooLarge', REAL_LIMITS)}</p>}
      {state === 'forbidden' && (
        <>
          <p>{t('ask.forbidden')}</p>
          <samp>{error}</samp>
        </>
      )}
      <div>
        <input
          className="grow"
          aria-label="Namespace"
          placeholder="Namespace"
          list="real-namespaces"
          value={name}
          spellCheck={false}
          onChange={(e) => setName(e.target.value.trim())}
        />
        <datalist id="real-namespaces">
          {namespaces.map((own) => (
            <option key={own}>{own}</option>
          ))}
        </datalist>
        <Button look="primary" type="submit" disabled={!NAMESPACE_NAME.test(name)}>
          {t('ask.show')}
        </Button>
        {onCancel && <Button onClick={onCancel}>{t('ask.cancel')}</Button>}
      </div>
    </form>
  );
}
