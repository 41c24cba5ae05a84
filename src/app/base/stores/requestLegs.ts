/** The parts of a request that Path draws, in their order. */
export const REQUEST_LEGS = ['name', 'service', 'network'] as const;

export type RequestLeg = (typeof REQUEST_LEGS)[number];
