import { create } from 'zustand';

interface Live {
  /** The connection to `kubarium serve`; `off`: the cluster runs in this tab. */
  readonly connection: 'off' | 'connecting' | 'connected' | 'lost';
  /** The user tried something that needs the past or replaces the cluster. */
  readonly refused: boolean;
}

/** The state of a page that shows the cluster of `kubarium serve`. */
export const useLive = create<Live>(() => ({ connection: 'off', refused: false }));

/** Records the state of the connection to the server. */
export function setLiveConnection(connection: Live['connection']): void {
  useLive.setState({ connection });
}

/** Shows or closes the note that a served cluster cannot do what was tried. */
export function setLiveRefused(refused: boolean): void {
  useLive.setState({ refused });
}
