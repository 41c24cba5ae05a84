import { probeRestarts } from '../probes.ts';
import type { Rule } from '../Rule.ts';

export const livenessRestarts: Rule<'workload'> = {
  id: 'liveness-restarts',
  of: 'workload',
  find: (w) => probeRestarts(w, 'liveness'),
};
