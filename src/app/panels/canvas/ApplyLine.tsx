import { useEffect, useState } from 'react';
import { createPortal } from 'react-dom';
import type { Rect } from '../../base/kit/geometry.ts';
import { applyPath } from '../../base/graph/applyPath.ts';
import type { Layout } from '../../base/graph/layout.ts';
import { useScene } from '../../base/stores/sceneStore.ts';
import { useWhy } from '../../base/stores/whyStore.ts';
import { watchPlace } from './watchPlace.ts';

const APPLY = '[data-id="button/apply"]';
const KUBECTL = '[data-id="client/kubectl"]';

function boxOf(el: Element): Rect {
  const { x, y, width, height } = el.getBoundingClientRect();
  return { x, y, w: width, h: height };
}

/** Reports the line's path now and whenever one of its ends has moved. Returns a function that stops it. */
function follow(map: HTMLElement, report: (path: string) => void): () => void {
  let stops: readonly (() => void)[] = [];
  const stop = (): void => stops.forEach((f) => f());
  const measure = (): void => {
    stop();
    const [button, kubectl] = [document.querySelector(APPLY), map.querySelector(KUBECTL)];
    if (button && kubectl) {
      report(applyPath(boxOf(button), boxOf(map), boxOf(kubectl)));
      stops = [button, kubectl].map((end) => watchPlace(end, measure));
      return;
    }
    report('');
    // kubectl is drawn a moment after the map. A button that comes later changes the map's size.
    const arrival = new MutationObserver(measure);
    if (!kubectl) arrival.observe(map, { childList: true, subtree: true });
    stops = [() => arrival.disconnect()];
  };
  measure();
  window.addEventListener('resize', measure);
  return () => {
    window.removeEventListener('resize', measure);
    stop();
  };
}

/** Draws the start of the API line, from the editor's Apply button to kubectl, over both panels. */
export function ApplyLine({ map, layout }: { map: HTMLElement; layout: Layout }) {
  const [path, setPath] = useState('');
  const covered = useWhy((s) => s.subject !== undefined && s.view === 'table');
  const scene = useScene((s) => (s.scene?.kind === 'offers' ? undefined : s.scene));
  // A new layout moves kubectl, or follows from an editor that has come or gone.
  // oxlint-disable-next-line react-hooks/exhaustive-deps
  useEffect(() => {
    return follow(map, setPath);
  }, [map, layout]);
  if (path === '' || covered || (scene && !scene.OnMap)) return null;
  return createPortal(
    <svg className={scene ? 'apply-line quiet' : 'apply-line'} aria-hidden="true">
      <path d={path} />
    </svg>,
    document.body,
  );
}
