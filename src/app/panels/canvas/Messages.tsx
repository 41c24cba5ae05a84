import { ViewportPortal } from '@xyflow/react';
import type { Layout } from '../../base/graph/layout.ts';
import { TrafficLayer } from './flying/TrafficLayer.tsx';
import { LitHop } from './LitHop.tsx';

/** Renders the highlighted hop and the moving messages. There are none until the cluster runs. */
export function Messages({ layout }: { layout: Layout }) {
  return (
    <>
      <ViewportPortal>
        <LitHop layout={layout} />
      </ViewportPortal>
      {!layout.apiOnly && <TrafficLayer layout={layout} />}
    </>
  );
}
