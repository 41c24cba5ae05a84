import { create } from 'zustand';
import type { RealStatus } from '../../../protocol/real.ts';

/** The state of `kubarium view`. It is undefined for a simulation, in this tab or served. */
export const useReal = create<RealStatus | undefined>(() => undefined);

export function setRealStatus(status: RealStatus): void {
  useReal.setState(status, true);
}
