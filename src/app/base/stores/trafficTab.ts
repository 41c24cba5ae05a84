import { create } from 'zustand';
import type { PathRule } from '../../../protocol/requestPath.ts';
import { select, showView } from './viewStore.ts';

/** The tabs of the view Traffic, in their order. */
export const TRAFFIC_TABS = ['path', 'race', 'load'] as const;

export type TrafficTab = (typeof TRAFFIC_TABS)[number];

interface TrafficChoice {
  readonly tab: TrafficTab;
  /** The number of Services that Path and Race assume; undefined for the cluster's own. */
  readonly services: number | undefined;
  /** The drawer Rules while it is open, with the rule that opened it. */
  readonly rules: { readonly rule: PathRule | undefined } | undefined;
}

/** What the view Traffic shows. Nothing here changes the cluster. */
export const useTrafficTab = create<TrafficChoice>(() => ({
  tab: 'path',
  services: undefined,
  rules: undefined,
}));

/** Chooses a tab of the view Traffic, without opening the view. */
export function setTrafficTab(tab: TrafficTab): void {
  useTrafficTab.setState({ tab });
}

/** Opens the view Traffic at a tab. */
export function showTraffic(tab: TrafficTab): void {
  setTrafficTab(tab);
  showView('traffic');
}

/** Leads from a kube-proxy to the path. The inspector closes, which would take the picture's room. */
export function compareModes(): void {
  select('');
  showTraffic('path');
}

/** Opens the drawer Rules over the path, at a rule's line if one is given. */
export function openRules(rule?: PathRule): void {
  useTrafficTab.setState({ tab: 'path', rules: { rule } });
}

/** Closes the drawer Rules. */
export function closeRules(): void {
  useTrafficTab.setState({ rules: undefined });
}

/** Sets the assumed number of Services; undefined for the cluster's own. */
export function setServices(services: number | undefined): void {
  useTrafficTab.setState({ services });
}
