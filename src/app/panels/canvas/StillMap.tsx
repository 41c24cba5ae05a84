import type { ReactNode } from 'react';
import { rectStyle } from '../../base/kit/geometry.ts';
import type { Layout } from '../../base/graph/layout.ts';
import { Bands } from './Bands.tsx';
import './canvas.css';
import { ClientNode } from './ClientNode.tsx';
import { MachineNode } from './MachineNode.tsx';
import { Plates } from './Plates.tsx';
import { WaitingPods } from './WaitingPods.tsx';
import { WireLayer } from './WireLayer.tsx';

const KUBECTL = { which: 'kubectl' };

/** The map without camera, story and moving messages. Its children are placed in the diagram's pixels. */
export function StillMap({ l, children }: { l: Layout; children: ReactNode }) {
  return (
    <div className="still-map" style={{ width: l.width, height: l.height }}>
      <Bands l={l} />
      <WireLayer l={l} />
      {[...l.places.values()].map((place, n) => (
        <ul key={place.name} style={rectStyle(place)}>
          <MachineNode data={{ place, l, n, vacant: false }} />
        </ul>
      ))}
      <ul style={rectStyle(l.kubectl)}>
        <ClientNode data={KUBECTL} />
      </ul>
      <Plates l={l} />
      <WaitingPods l={l} />
      {children}
    </div>
  );
}
