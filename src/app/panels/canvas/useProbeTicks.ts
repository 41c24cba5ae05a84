import { useEffect } from 'react';
import { can } from '../../base/stores/permissions.ts';
import { isPlain } from '../../base/stores/motion.ts';
import { traffic } from '../../base/stores/traffic.ts';
import { useView } from '../../base/stores/viewStore.ts';

const SHOWN_MS = 900;
/** A failed probe is shown longer. */
const FAILED_MS = 2_000;
const SEEN = [
  { opacity: 0 },
  { opacity: 1, offset: 0.15 },
  { opacity: 1, offset: 0.7 },
  { opacity: 0 },
];

function tick(root: HTMLElement, uid: string, success: boolean): void {
  if (!can('seeCauses')) return;
  if (success && (isPlain() || !useView.getState().details)) return;
  const item = root.querySelector(`.pod[data-uid="${CSS.escape(uid)}"]`);
  const pseudoElement = success ? '::after' : '::before';
  item?.animate(SEEN, { pseudoElement, duration: success ? SHOWN_MS : FAILED_MS });
}

/** Flashes a tag at a Pod when a probe has failed, and with Details also when one has passed. */
export function useProbeTicks(root: HTMLElement | null): void {
  useEffect(() => {
    if (!root) return;
    const show = (uid: string, success: boolean): void => tick(root, uid, success);
    traffic.onProbe.add(show);
    return () => void traffic.onProbe.delete(show);
  }, [root]);
}
