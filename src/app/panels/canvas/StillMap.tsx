import type { ReactNode } from 'react';
import { rectStyle } from '../../base/kit/geometry.ts';
import type { Layout } from '../../base/graph/layout.ts';
import { Bands, CellLegend } from './Bands.tsx';
import './canvas.css';
import { ClientNode } from './ClientNode.tsx';
import { MachineNode } from './MachineNode.tsx';
import { NodeFittings } from './NodeFittings.tsx';
import { Plates } from './Plates.tsx';
import { WaitingPods } from './WaitingPods.tsx';
import { WireLayer } from './WireLayer.tsx';

const KUBECTL = { which: 'kubectl' };

/** The map without camera, story and moving messages. Its children are placed in the diagram's pixels. */
export function StillMap({ layout, children }: { layout: Layout; children: ReactNode }) {
  return (
    <div className="still-map" style={{ width: layout.width, height: layout.height }}>
      <Bands layout={layout} />
      <CellLegend layout={layout} />
      <WireLayer layout={layout} />
      {[...layout.places.values()].map((place, index) => (
        <ul key={place.name} style={rectStyle(place)}>
          <MachineNode data={{ place, layout, index, isEditable: false, Fittings: NodeFittings }} />
        </ul>
      ))}
      <ul style={rectStyle(layout.kubectl)}>
        <ClientNode data={KUBECTL} />
      </ul>
      <Plates layout={layout} />
      <WaitingPods layout={layout} />
      {children}
    </div>
  );
}
