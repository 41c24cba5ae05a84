import type { ComponentProps } from 'react';
import { Button } from './Button.tsx';
import './switch.css';

/** A switch after its name. */
export function Switch({ isOn, children, ...props }: ComponentProps<'button'> & { isOn: boolean }) {
  return (
    <Button
      look="plain"
      className="switch flex-row prose"
      role="switch"
      aria-checked={isOn}
      {...props}
    >
      {children}
      <i />
    </Button>
  );
}
