/** The tabs of a node's rules. */
export const RULES_TABS = ['request', 'rules', 'connections', 'syncs'] as const;
