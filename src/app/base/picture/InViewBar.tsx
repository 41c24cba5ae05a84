import type { ReactNode } from 'react';
import { createPortal } from 'react-dom';
import { type Slot, useViewBarSlots } from '../stores/viewBarSlots.ts';
import { Controls } from '../draw/Controls.tsx';

/** Renders its children in the row above the map, or in place where the layout has no such row. They are never part of a saved picture. */
export function InViewBar({ slot, children }: { slot: Slot; children: ReactNode }) {
  const element = useViewBarSlots((s) => s[slot]);
  return element ? createPortal(children, element) : <Controls>{children}</Controls>;
}
