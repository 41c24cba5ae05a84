import type { TestOptions } from 'vitest';

declare module 'vitest' {
  interface TaskMeta {
    /** Why the test did not run. `.ci/count.mjs` prints it. */
    skipReason?: string;
  }
}

/**
 * Returns the options of a test or suite that cannot run everywhere. Where it cannot, each of its
 * cases is reported as skipped, with the reason.
 */
export function skipUnless(canRun: boolean, reason: string): Pick<TestOptions, 'skip' | 'meta'> {
  if (canRun) return {};
  // Vitest's own output counts skipped tests, but does not say why.
  process.stdout.write(`Some tests are skipped: ${reason}\n`);
  return { skip: true, meta: { skipReason: reason } };
}
