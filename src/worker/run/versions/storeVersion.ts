import type { ServerSettings } from '../../../engine/apiserver/start/ServerSettings.ts';
import type { SavedState } from '../../../engine/sim/state.ts';
import { UNSTATED_VERSION } from '../../../protocol/earlierWork.ts';

/** Keeps an API server on the version of Kubernetes that it has reported. */
export function storeVersion(program: string, part: string, state: SavedState): SavedState {
  if (program !== 'kube-apiserver' || part !== 'apiserver') return state;
  const settings = state['settings'] as ServerSettings | undefined;
  // A state without settings gets those of a new process, which has the cluster's version.
  if (!settings || settings.version) return state;
  return { ...state, settings: { ...settings, version: UNSTATED_VERSION } };
}
