import { create } from 'zustand';
import { send } from '../item/itemStore.ts';

/** The minikube profile in which lectures run, beside the visitor's own clusters. */
export const LECTURE_PROFILE = 'lecture-lab';

interface LeftSlide {
  /** Its file is then in the editor. */
  readonly hasFile: boolean;
  /** Its picture has the workers without the control plane. */
  readonly isOfWorkers: boolean;
  /** Its moment, µs. */
  readonly at: number;
}

/** The slide that was left for live use. */
export const useLeftSlide = create<LeftSlide>(() => ({
  hasFile: false,
  isOfWorkers: false,
  at: 0,
}));

/** Gives the window to the page, while the lecture waits. */
export function beginLiveUse(slide: LeftSlide): void {
  useLeftSlide.setState(slide);
  void send({ type: 'wentLive' });
}

/** The place in the page's bar for the way back to the lecture. */
export const useLiveSlot = create<HTMLElement | null>(() => null);

/** Offers that place; null withdraws it. */
export function setLiveSlot(slot: HTMLElement | null): void {
  useLiveSlot.setState(slot, true);
}
