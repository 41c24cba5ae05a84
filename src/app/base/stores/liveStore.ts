import { create } from 'zustand';

interface Live {
  /** The connection to `kubarium serve`; `off`: the cluster runs in this tab. */
  readonly connection: 'off' | 'connecting' | 'connected' | 'lost';
  /** The user tried something that needs the past or replaces the cluster. */
  readonly refused: boolean;
}

/** The state of a page that shows the cluster of `kubarium serve`. */
export const useLive = create<Live>(() => ({ connection: 'off', refused: false }));
