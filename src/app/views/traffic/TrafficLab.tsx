import { useLayoutEffect, useRef } from 'react';
import { useRowsOf } from '../../base/stores/wanted.ts';
import { Percentiles } from './compare/Percentiles.tsx';
import { SyncTimes } from './compare/SyncTimes.tsx';
import { useLab } from './labStore.ts';
import { LoadView } from './load/LoadView.tsx';
import './compare/compare.css';
import '../../base/kit/fields.css';
import './traffic.css';

const VIEWS = { load: LoadView, compare: Percentiles, syncs: SyncTimes } as const;

/** Load on a Service, and the percentiles and sync times of kube-proxy's modes. */
export function TrafficLab() {
  const { view, whole } = useLab();
  const root = useRef<HTMLDivElement>(null);
  useRowsOf('Service/default/*');
  const shown = useRef(view);
  // Each part renders the switch anew, so the focus has to follow it.
  useLayoutEffect(() => {
    if (shown.current !== view)
      root.current?.querySelector<HTMLElement>('[name="lab"]:checked')?.focus();
    shown.current = view;
  }, [view]);
  const Inside = VIEWS[view];
  return (
    <div ref={root} className={`lab ${whole ? 'whole' : ''}`}>
      <Inside />
    </div>
  );
}
