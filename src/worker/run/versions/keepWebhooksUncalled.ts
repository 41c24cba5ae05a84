import type { SavedState } from '../../../engine/sim/state.ts';

/** Releases up to 1.4 called no webhook behind a Service. The next command records the uids of their configurations. */
export function keepWebhooksUncalled(program: string, part: string, state: SavedState): SavedState {
  return program === 'kubectl' && part === 'kubectl'
    ? { ...state, olderWebhooks: undefined }
    : state;
}
