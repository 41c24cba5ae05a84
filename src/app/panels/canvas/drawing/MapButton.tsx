import type { ComponentProps } from 'react';
import { Button } from '../../../base/kit/Button.tsx';

/** A part of the map that can be pressed. The arrow keys reach it, and dragging it does not pan. */
export function MapButton({ className = '', ...rest }: ComponentProps<typeof Button>) {
  return (
    <Button look="plain" className={`map-button nopan ${className}`} tabIndex={-1} {...rest} />
  );
}
