/**
 * Whether a process reuses a result that another process has computed from the same input.
 * `checkers/checkSharing.ts` turns this off and compares the state hashes.
 */
export const sharing = { on: true };
