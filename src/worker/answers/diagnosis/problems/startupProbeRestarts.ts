import { probeRestarts } from '../probes.ts';
import type { Rule } from '../Rule.ts';

export const startupProbeRestarts: Rule<'workload'> = {
  id: 'startup-probe-restarts',
  of: 'workload',
  find: (w) => probeRestarts(w, 'startup'),
};
