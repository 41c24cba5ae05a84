import { type ReactNode, use } from 'react';
import { Box, Note, Text } from '../../../base/draw/shapes.tsx';
import { Button } from '../../../base/kit/Button.tsx';
import { middleOf, type Rect } from '../../../base/kit/geometry.ts';
import {
  type AccessActions,
  Actions,
  type PortField,
  type PortInputProps,
} from './AccessActions.ts';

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

interface PortProps extends Omit<PortInputProps, 'field'> {
  /** The field that typing changes. Without one, the number is only shown. */
  readonly field?: PortField | undefined;
}

/** A port's number or name. It is a field where it can be changed. */
export function PortText({ rect, value, size, tone = 'ink-1', field }: PortProps) {
  const actions = use(Actions);
  if (actions && field)
    return (
      <Html rect={rect}>
        <actions.PortInput {...{ rect, value, size, tone, field }} />
      </Html>
    );
  return (
    <Text at={middleOf(rect)} align="middle" {...{ size, tone }} max={rect.w - 4} whole>
      {value}
    </Text>
  );
}
