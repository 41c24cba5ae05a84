import type { Application } from '../../../protocol/application.ts';
import { MATRIX } from '../../base/stores/views.ts';
import { setLinkedShow, useView } from '../../base/stores/viewStore.ts';
import { keepUnfolded, preferMatrix, setOpenedPod, useApplication } from './applicationStore.ts';

/** Generated names differ between versions, so `Pod/shop/web` also finds `web-6d4b7-x2k9p`. */
export function podNamed(facts: Application | undefined, key: string): string | undefined {
  const keys = facts?.namespaces.flatMap((n) =>
    n.workloads.flatMap((w) => w.pods.map((p) => p.key)),
  );
  return keys?.find((k) => k === key) ?? keys?.find((k) => k.startsWith(`${key}-`));
}

/**
 * Opens what the address names, a Pod as soon as it exists, and keeps the address up to date with
 * what the user opens. Returns how to stop.
 */
export function followShown(): () => void {
  const { show } = useView.getState();
  let awaited = show.startsWith('Pod/') && show !== useApplication.getState().pod ? show : '';
  if (show === MATRIX) preferMatrix();
  if (awaited !== '') keepUnfolded([awaited]);
  return useApplication.subscribe(({ facts, pod, shows }, was) => {
    if (pod !== was.pod || shows !== was.shows) {
      awaited = '';
      setLinkedShow(pod || (shows === 'reach' ? MATRIX : ''));
    }
    const found = awaited && podNamed(facts, awaited);
    if (found) setOpenedPod(found);
  });
}
