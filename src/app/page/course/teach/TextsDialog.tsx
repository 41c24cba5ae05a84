import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Text } from '../../../../course/lessons/Lesson.ts';
import { versionIn } from '../../../base/i18n/versionIn.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { Dialog } from '../../../base/kit/Dialog.tsx';

const LENGTH_MAX = 300;

/** The texts of a course or a chapter. */
type Texts = Partial<Record<'title' | 'question' | 'about' | 'part', Text | undefined>>;

interface Props {
  readonly title: string;
  /** The dialog has a field for each key. */
  readonly texts: Texts;
  /** Gets the texts that were changed, so that the others keep their translations. */
  readonly onSave: (changed: Texts) => void;
  readonly onClose: () => void;
}

/** Names a course or a chapter. */
export function TextsDialog({ title, texts, onSave, onClose }: Props) {
  const { t, i18n } = useTranslation('teach');
  const [typed, setTyped] = useState<Partial<Record<keyof Texts, string>>>({});
  const fields = Object.keys(texts) as (keyof Texts)[];
  const original = (field: keyof Texts): string =>
    versionIn(texts[field] ?? '', i18n.language, 'en').words;
  const shown = (field: keyof Texts): string => typed[field] ?? original(field);
  const save = (): void => {
    const changed = fields.filter((field) => shown(field) !== original(field));
    onClose();
    if (changed.length > 0)
      onSave(Object.fromEntries(changed.map((field) => [field, shown(field).trim() || undefined])));
  };
  return (
    <Dialog
      className="teach-dialog fields"
      title={title}
      aria-describedby={undefined}
      onClose={onClose}
    >
      <form
        id="teach-texts"
        className="spaced"
        onSubmit={(event) => {
          event.preventDefault();
          save();
        }}
      >
        {fields.map((field) => (
          <label key={field} className="flex-column">
            {t(`field.${field}`)}
            <input
              value={shown(field)}
              maxLength={LENGTH_MAX}
              onChange={({ target }) => setTyped({ ...typed, [field]: target.value })}
            />
          </label>
        ))}
      </form>
      <footer>
        <Button onClick={onClose}>{t('cancel')}</Button>
        <Button look="primary" type="submit" form="teach-texts" disabled={!shown('title').trim()}>
          {t('save')}
        </Button>
      </footer>
    </Dialog>
  );
}
