import { useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Button } from './Button.tsx';
import { computedKey } from './translate.ts';
import './fields.css';
import './standInForm.css';

/** The keys of the annotation, each with an example. */
const FIELDS = Object.entries({
  listen: '8080',
  calls: 'db:5432',
  needs: 'DB_URL',
  after: '20s',
  exit: '3',
});

interface Props {
  /** Returns the annotation's present value: `listen=8080 exit=3`. */
  readonly read: () => string;
  readonly isValid: (word: string) => boolean;
  /** Explains what saving changes. */
  readonly effect: string;
  /** Stores a new value. Returns the text of an error, if there is one. */
  readonly onSave: (value: string) => Promise<string | undefined> | string | undefined;
}

function wordsOf(form: HTMLFormElement): readonly string[] {
  return [...form.querySelectorAll('input')].flatMap(({ name, value }) => {
    const text = value.trim().replace(/[\s,]+/g, name === 'after' ? '' : ',');
    const unit = name === 'after' && /^\d+$/.test(text) ? 's' : '';
    return text === '' ? [] : [`${name}=${text}${unit}`];
  });
}

/** A button that opens a form for what the program of a stand-in really does. */
export function StandInForm({ read, isValid, effect, onSave }: Props) {
  const { t } = useTranslation('images');
  const [initial, setInitial] = useState<string>();
  const [error, setError] = useState<string>();
  const opener = useRef<HTMLButtonElement>(null);
  const close = (): void => {
    setInitial(undefined);
    setError(undefined);
    opener.current?.focus();
  };
  const save = async (form: HTMLFormElement): Promise<void> => {
    const words = wordsOf(form);
    const invalid = words.find((word) => !isValid(word))?.split('=')[0];
    if (invalid) form.querySelector<HTMLElement>(`[name=${invalid}]`)?.focus();
    const failure = invalid
      ? t(computedKey(`images:invalid.${invalid}`))
      : await onSave(words.join(' '));
    if (failure === undefined) close();
    else setError(failure);
  };
  const isOpen = initial !== undefined;
  return (
    <>
      <Button
        look="link"
        ref={opener}
        aria-expanded={isOpen}
        onClick={() => (isOpen ? close() : setInitial(read()))}
      >
        {t('describe')}
      </Button>
      {isOpen && (
        <form
          ref={reveal}
          className="stand-in-form fields spaced"
          aria-label={t('describe')}
          onSubmit={(e) => {
            e.preventDefault();
            save(e.currentTarget).catch((failure: unknown) => setError(String(failure)));
          }}
        >
          {FIELDS.map(([name, example]) => (
            <label key={name} className="side-text">
              {t(computedKey(`images:field.${name}`))}
              <input
                name={name}
                defaultValue={[...initial.matchAll(/(\w+)=(\S+)/g)].find((m) => m[1] === name)?.[2]}
                placeholder={t('example', { example })}
                autoComplete="off"
                spellCheck={false}
              />
            </label>
          ))}
          {error !== undefined && (
            <p className="side-text" role="alert">
              {error}
            </p>
          )}
          <p className="side-text">{effect}</p>
          <div>
            <Button look="primary" type="submit">
              {t('save')}
            </Button>
            <Button onClick={close}>{t('cancel')}</Button>
          </div>
        </form>
      )}
    </>
  );
}

function reveal(form: HTMLFormElement | null): void {
  form?.scrollIntoView({ block: 'nearest' });
  form?.querySelector('input')?.focus();
}
