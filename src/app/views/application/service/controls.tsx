import { type ReactNode, use, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Box, Note, Text } from '../../../base/draw/shapes.tsx';
import { Button } from '../../../base/kit/Button.tsx';
import { middleOf, type Rect } from '../../../base/kit/geometry.ts';
import { textWidth } from '../../../base/kit/textWidth.ts';
import { useEscape } from '../../../base/kit/useEscape.ts';
import { type AccessActions, Actions, type PortField } from './AccessActions.ts';
import { parsePort } from './edits.ts';

/** Places HTML in the picture. */
export function Html({ rect: { x, y, w, h }, children }: { rect: Rect; children: ReactNode }) {
  return (
    <foreignObject x={x} y={y} width={w} height={h}>
      {children}
    </foreignObject>
  );
}

interface PressableProps {
  readonly rect: Rect;
  readonly id: string;
  readonly label: string;
  readonly onPress: ((actions: AccessActions) => void) | undefined;
  readonly children: ReactNode;
}

/** Makes a part of the picture a button, if the picture has actions. Its children keep their coordinates. */
export function Pressable({ rect, id, label, onPress, children }: PressableProps) {
  const actions = use(Actions);
  if (!actions || !onPress)
    return (
      <g data-id={`service/${id}`}>
        <title>{label}</title>
        {children}
      </g>
    );
  return (
    <Html rect={rect}>
      <Button
        look="plain"
        className="expose-button"
        data-id={`service/${id}`}
        label={label}
        onClick={() => onPress(actions)}
      >
        <svg viewBox={`${rect.x} ${rect.y} ${rect.w} ${rect.h}`} aria-hidden>
          {children}
        </svg>
      </Button>
    </Html>
  );
}

/** A dashed button that adds what is missing. */
export function Suggestion({
  name,
  ...props
}: Omit<PressableProps, 'children'> & { name: string }) {
  if (!use(Actions)) return null;
  return (
    <Pressable {...props}>
      <Box rect={props.rect} fill="canvas" tone="line-3" width={1.5} dashed />
      <Note at={middleOf(props.rect)} align="middle" size={18} max={props.rect.w - 8}>
        {`+ ${name}`}
      </Note>
    </Pressable>
  );
}

interface PortProps {
  readonly rect: Rect;
  readonly value: number | string;
  readonly size: number;
  readonly tone?: string;
  /** The field that typing changes. Without one, the number is only shown. */
  readonly field?: PortField | undefined;
}

function PortInput({
  rect,
  value,
  size,
  tone,
  field,
  actions,
}: PortProps & { field: PortField; actions: AccessActions }) {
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

/** A port's number or name. Where it can be changed, Enter or leaving the field applies it. */
export function PortText({ rect, value, size, tone = 'ink-1', field }: PortProps) {
  const actions = use(Actions);
  if (actions && field)
    return (
      <Html rect={rect}>
        <PortInput {...{ rect, value, size, tone, field, actions }} />
      </Html>
    );
  return (
    <Text at={middleOf(rect)} align="middle" {...{ size, tone }} max={rect.w - 4} whole>
      {value}
    </Text>
  );
}
