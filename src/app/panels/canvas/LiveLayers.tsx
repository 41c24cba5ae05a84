import { useStore, ViewportPortal } from '@xyflow/react';
import type { Layout } from '../../base/graph/layout.ts';
import { TrafficLayer } from './flying/TrafficLayer.tsx';
import { LitHop } from './LitHop.tsx';
import { useProbeTicks } from './useProbeTicks.ts';
import { WaitingPods } from './WaitingPods.tsx';

/** Renders waiting Pods, probes, the highlighted hop and moving messages. There are none until the cluster runs. */
export function LiveLayers({ layout }: { layout: Layout }) {
  useProbeTicks(useStore((s) => s.domNode));
  return (
    <>
      <ViewportPortal>
        <WaitingPods layout={layout} />
        <LitHop layout={layout} />
      </ViewportPortal>
      {!layout.apiOnly && <TrafficLayer layout={layout} />}
    </>
  );
}
