import type { ReactNode } from 'react';
import { createPortal } from 'react-dom';
import { type Slot, useViewBarSlots } from './viewBarSlots.ts';

/** Renders its children in the row above the map, or in place where the layout has no such row. */
export function InViewBar({ slot, children }: { slot: Slot; children: ReactNode }) {
  const element = useViewBarSlots((s) => s[slot]);
  return element ? createPortal(children, element) : children;
}
