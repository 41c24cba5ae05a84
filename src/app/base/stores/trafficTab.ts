import { create } from 'zustand';
import type { PathRule } from '../../../protocol/requestPath.ts';
import { select, showView } from './viewStore.ts';
import type { Choice } from '../../../protocol/parties.ts';
import { REQUEST_LEGS, type RequestLeg } from './requestLegs.ts';

/** The tabs of the view Traffic, in their order. */
export const TRAFFIC_TABS = ['path', 'race'] as const;

export type TrafficTab = (typeof TRAFFIC_TABS)[number];

interface TrafficChoice {
  readonly tab: TrafficTab;
  readonly leg: RequestLeg;
  /** The number of Services that Path and Race assume; undefined for the cluster's own. */
  readonly services: number | undefined;
  /** The drawer Rules while it is open, with the rule that opened it. */
  readonly rules: { readonly rule: PathRule | undefined } | undefined;
  /** The node that is chosen in Rules; '' for that of the picture. */
  readonly node: string;
  readonly parties: Choice;
  /** A link or a slide has named the parties, so an earlier request must not replace them. */
  readonly arePartiesNamed: boolean;
}

/** What the view Traffic shows. Nothing here changes the cluster. */
export const useTrafficTab = create<TrafficChoice>(() => ({
  tab: 'path',
  leg: 'service',
  services: undefined,
  rules: undefined,
  node: '',
  parties: { service: '', client: '' },
  arePartiesNamed: false,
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

/** Chooses the leg that Path shows; Service for any other value. */
export function setLeg(value: unknown): void {
  useTrafficTab.setState({ leg: REQUEST_LEGS.find((leg) => leg === value) ?? 'service' });
}

/** Leads from a part of the map to its leg. The inspector closes, which would take the picture's room. */
export function showLeg(leg: RequestLeg): void {
  select('');
  setLeg(leg);
  showTraffic('path');
}

/** Opens the drawer Rules over the path, at a rule's line if one is given. */
export function openRules(rule?: PathRule): void {
  useTrafficTab.setState({ tab: 'path', leg: 'service', rules: { rule }, node: '' });
}

/** Closes the drawer Rules. */
export function closeRules(): void {
  useTrafficTab.setState({ rules: undefined, node: '' });
}

/** Chooses the node whose rules are shown. */
export function chooseNode(node: string): void {
  useTrafficTab.setState({ node });
}

/** Chooses the Service and its client. */
export function chooseParties(parties: Choice, arePartiesNamed = false): void {
  useTrafficTab.setState({ parties, arePartiesNamed });
}

/** Sets the assumed number of Services; undefined for the cluster's own. */
export function setServices(services: number | undefined): void {
  useTrafficTab.setState({ services });
}
