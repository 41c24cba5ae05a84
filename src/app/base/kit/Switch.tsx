import type { ComponentProps } from 'react';
import './switch.css';

/** A switch after its name. */
export function Switch({ isOn, children, ...props }: ComponentProps<'button'> & { isOn: boolean }) {
  return (
    <button type="button" role="switch" className="switch" aria-checked={isOn} {...props}>
      {children}
      <i />
    </button>
  );
}
