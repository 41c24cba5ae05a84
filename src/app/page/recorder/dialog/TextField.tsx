import type { ChangeEvent } from 'react';
import { useEffect, useEffectEvent, useState } from 'react';
import type { SlideChange } from '../operations.ts';
import { problemText } from '../problemText.ts';
import { editSlide } from '../recordingStore.ts';

interface Props {
  /** The id of the slide, and the name of its text. */
  readonly id: string;
  readonly name: string;
  readonly label: string;
  readonly value: string | undefined;
  readonly rows?: number;
  /** Shows the label as a placeholder. */
  readonly isInline?: boolean;
  /** Returns the change, if the text is only a part of a field. */
  readonly changeOf?: (value: string) => SlideChange;
}

/** A text of a slide, which is saved as it is typed. A text that is refused stays in the field, with the reason. */
export function TextField({ id, name, label, value = '', rows, isInline, changeOf }: Props) {
  const [refused, setRefused] = useState<{ value: string; reason: string }>();
  const save = (typed: string): void => {
    const problem = editSlide(id, changeOf?.(typed) ?? { [name]: typed });
    setRefused(problem && { value: typed, reason: problemText(problem) });
  };
  const field = {
    value: refused?.value ?? value,
    placeholder: isInline ? label : undefined,
    spellCheck: name !== 'command',
    'aria-invalid': refused !== undefined,
    'data-id': `recording/slide-${name}`,
    onChange: (event: ChangeEvent<HTMLInputElement | HTMLTextAreaElement>) =>
      save(event.target.value),
  };
  // An empty text becomes valid once the slide has a title, and the other way around.
  const retry = useEffectEvent(() => refused && save(refused.value));
  useEffect(() => {
    const onInput = ({ target }: Event): void => {
      if ((target as HTMLElement).dataset['id'] !== `recording/slide-${name}`) retry();
    };
    window.addEventListener('input', onInput);
    return () => window.removeEventListener('input', onInput);
  }, [name]);
  return (
    <div className="recorded-field">
      <label>
        <span className={isInline ? 'sr' : undefined}>{label}</span>
        {rows ? <textarea rows={rows} {...field} /> : <input {...field} />}
      </label>
      {refused && (
        <p className="error-note" role="alert">
          {refused.reason}
        </p>
      )}
    </div>
  );
}
