/** The groups in which experiments are listed, in their order. */
export const EXPERIMENT_TOPICS = ['pods', 'deploying', 'network', 'config', 'cluster'] as const;
