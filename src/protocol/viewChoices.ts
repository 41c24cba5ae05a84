import type { AccessQuestion } from './serviceAccess.ts';

/** The tabs of a node's rules. */
export const RULES_TABS = ['request', 'rules', 'connections', 'syncs'] as const;

/** The choices inside a view that a URL does not have, but a slide keeps. */
export interface ViewChoices {
  /** The figures of Load or Race are expanded. Only those of Load fit on a slide. */
  readonly figures?: boolean | undefined;
  /** The key of the small card that the diagram shows at full size. */
  readonly card?: string | undefined;
  /** The station of the Network leg whose readout is open. */
  readonly station?: string | undefined;
  /** Access lists the cluster's components too. */
  readonly components?: boolean | undefined;
  /** The index of the case that a cell of Connectivity explains. */
  readonly case?: number | undefined;
  /** The callers that an opened Service shows on a narrow screen, and its running port-forwards. */
  readonly way?: 'service' | 'entrance' | 'forward' | undefined;
  readonly forwards?: AccessQuestion['forwards'];
  /** The node, tab, filter and connection of Rules. */
  readonly node?: string | undefined;
  readonly tab?: (typeof RULES_TABS)[number] | undefined;
  readonly search?: string | undefined;
  readonly connection?: string | undefined;
}
