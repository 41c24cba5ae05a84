import type { Kubarium } from '../../../protocol/Kubarium.ts';
import { linkOpened } from '../../base/link/linkStore.ts';
import { automation } from '../../base/session/automation.ts';

declare global {
  interface Window {
    kubarium?: Kubarium;
  }
}

/** Puts the automation contract onto the window. */
export function installAutomation(): void {
  window.kubarium = { ...automation, ready: automation.ready.then(() => linkOpened) };
}
