import { use, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { textWidth } from '../../../base/kit/textWidth.ts';
import { useEscape } from '../../../base/kit/useEscape.ts';
import { Actions, type PortInputProps } from './AccessActions.ts';
import { parsePort } from './edits.ts';

/** The field for a port. Enter or leaving it applies the text, and Escape discards it. */
export function PortInput({ rect, value, size, tone, field }: PortInputProps) {
  const actions = use(Actions)!;
  const { t } = useTranslation('serviceAccess');
  const [draft, setDraft] = useState<string>();
  const text = draft ?? String(value);
  const parsed = parsePort(field, text);
  useEscape(draft !== undefined && (() => setDraft(undefined)));
  const apply = (): void => {
    if (parsed !== undefined && String(parsed) !== String(value)) actions.setPort(field, parsed);
    setDraft(undefined);
  };
  return (
    <form
      className="expose-port"
      onSubmit={(event) => {
        event.preventDefault();
        apply();
      }}
    >
      <input
        ref={(input) => input?.setCustomValidity(parsed === undefined ? t(`invalid.${field}`) : '')}
        data-id={`service/${field}`}
        aria-label={field}
        title={t('edit', { field })}
        value={text}
        maxLength={15}
        autoComplete="off"
        autoCapitalize="off"
        spellCheck={false}
        enterKeyHint="done"
        inputMode={/^\d+$/.test(String(value)) ? 'numeric' : 'text'}
        style={{
          color: `var(--${tone})`,
          fontSize: Math.min(size, (rect.w - 4) / textWidth(text, 1)),
        }}
        onFocus={(event) => event.target.select()}
        onChange={(event) => setDraft(event.target.value)}
        onBlur={apply}
      />
    </form>
  );
}
