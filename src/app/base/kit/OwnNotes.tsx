import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { storage } from './storage.ts';

const OWN_NOTES = 'kubarium.notes.1';

/** A field for the lecturer's own notes, which the browser keeps. */
export function OwnNotes() {
  const { t } = useTranslation('notes');
  const [text, setText] = useState(() => storage.read(OWN_NOTES) ?? '');
  return (
    <label className="own spaced subheading">
      {t('own')}
      <textarea
        value={text}
        placeholder={t('ownHere')}
        onChange={(e) => {
          setText(e.currentTarget.value);
          storage.write(OWN_NOTES, e.currentTarget.value);
        }}
      />
    </label>
  );
}
