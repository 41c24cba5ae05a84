import { create } from 'zustand';

/** The tabs of the view Traffic, in their order. */
export const TRAFFIC_TABS = ['path', 'race', 'load'] as const;

export type TrafficTab = (typeof TRAFFIC_TABS)[number];

interface TrafficChoice {
  readonly tab: TrafficTab;
  /** The number of Services that Path and Race assume; undefined for the cluster's own. */
  readonly services: number | undefined;
}

/** What the view Traffic shows. Nothing here changes the cluster. */
export const useTrafficTab = create<TrafficChoice>(() => ({ tab: 'path', services: undefined }));

/** Chooses a tab of the view Traffic, without opening the view. */
export function setTrafficTab(tab: TrafficTab): void {
  useTrafficTab.setState({ tab });
}

/** Sets the assumed number of Services; undefined for the cluster's own. */
export function setServices(services: number | undefined): void {
  useTrafficTab.setState({ services });
}
