import { create } from 'zustand';

export type Slot = 'start' | 'end';

/** The places in the row above the map that a view may fill. Null in layouts without room for them. */
export const useViewBarSlots = create<Readonly<Record<Slot, HTMLElement | null>>>(() => ({
  start: null,
  end: null,
}));

export function setStartSlot(start: HTMLElement | null): void {
  useViewBarSlots.setState({ start });
}

export function setEndSlot(end: HTMLElement | null): void {
  useViewBarSlots.setState({ end });
}
