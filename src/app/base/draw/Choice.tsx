import type { ComponentProps } from 'react';
import { Select } from '../kit/choices.tsx';
import { Controls } from './Controls.tsx';

/** A drop-down list whose choice is information, so a place without controls has it as text. */
export function Choice<T extends string | number>(props: ComponentProps<typeof Select<T>>) {
  const { value, textOf = String } = props;
  return (
    <Controls instead={<b> {value !== undefined && textOf(value as T)}</b>}>
      <Select {...props} />
    </Controls>
  );
}
