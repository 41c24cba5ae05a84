import { useId, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { NODE_RULES } from '../../../engine/api/nodes/nodeRules.ts';
import { Button } from '../../base/kit/Button.tsx';
import type { RowControls } from './EditRow.tsx';

/** The placeholder of each field. */
export const EXAMPLES = { zone: 'zone-d', label: 'disktype=ssd', taint: 'gpu=true:NoSchedule' };

/** Keeps a phone's keyboard from changing what is typed. */
export const VERBATIM = {
  autoCapitalize: 'none',
  autoComplete: 'off',
  autoCorrect: 'off',
  spellCheck: false,
};

/** A field for a new zone, label or taint. An invalid text stays in it, above its error. */
export function ValueForm({ what, row }: { what: keyof typeof EXAMPLES; row: RowControls }) {
  const { t } = useTranslation('nodeEditor');
  const [text, setText] = useState('');
  const [isWrong, setWrong] = useState(false);
  const errorId = useId();
  const type = (typed: string): void => {
    setText(typed);
    setWrong(false);
    row.preview({ what, value: typed.trim() || EXAMPLES[what] });
  };
  const submit = (): void => {
    const value = text.trim();
    if (!NODE_RULES[what](value)) return setWrong(true);
    row.make({ what, value });
    setText('');
  };
  return (
    <>
      <form
        data-what={what}
        onSubmit={(event) => {
          event.preventDefault();
          submit();
        }}
      >
        <input
          {...VERBATIM}
          aria-label={t(`new.${what}`)}
          aria-invalid={isWrong}
          aria-describedby={isWrong ? errorId : row.commandId}
          placeholder={EXAMPLES[what]}
          value={text}
          onFocus={() => type(text)}
          onBlur={() => text === '' && row.preview()}
          onChange={({ target }) => type(target.value)}
        />
        <Button type="submit" aria-describedby={row.commandId}>
          {t(what === 'zone' ? 'set' : 'add')}
        </Button>
      </form>
      {isWrong && (
        <p id={errorId} role="alert">
          {t(`wrong.${what}`)}
        </p>
      )}
    </>
  );
}
