import { sharing } from '../sim/sharing.ts';

/**
 * Runs a scenario with the sharing of results between processes and without it. Throws at the first
 * of the returned state hashes that differs.
 */
export function checkSharing(scenario: () => readonly string[]): void {
  const shared = scenario();
  sharing.on = false;
  try {
    const plain = scenario();
    const at = shared.findIndex((hash, i) => hash !== plain[i]);
    if (at >= 0) throw new Error(`hash ${at} is ${shared[at]} with sharing, ${plain[at]} without`);
  } finally {
    sharing.on = true;
  }
}
