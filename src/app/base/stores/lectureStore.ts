import { create } from 'zustand';
import { send, useIsOpen } from '../item/itemStore.ts';

/** The minikube profile in which lectures run, beside the visitor's own clusters. */
export const LECTURE_PROFILE = 'lecture-lab';

interface LeftSlide {
  /** It stays on screen and its picture is live. Otherwise, the page has the window. */
  readonly isOnScreen: boolean;
  /** Its moment, µs. */
  readonly at: number;
}

/** The slide at which live use began. */
export const useLeftSlide = create<LeftSlide>(() => ({ isOnScreen: false, at: 0 }));

/** Begins or continues live use, while the lecture waits. */
export function beginLiveUse(slide: Partial<LeftSlide>): void {
  useLeftSlide.setState(slide);
  void send({ type: 'wentLive' });
}

/** Returns whether the slide on screen is live. */
export function useLiveOnSlide(): boolean {
  const { isOnScreen } = useLeftSlide();
  return useIsOpen('liveUse') && isOnScreen;
}

/** The place in the page's bar for the way back to the lecture. */
export const useLiveSlot = create<HTMLElement | null>(() => null);

/** Offers that place; null withdraws it. */
export function setLiveSlot(slot: HTMLElement | null): void {
  useLiveSlot.setState(slot, true);
}
