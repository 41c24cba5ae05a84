import { type ReactNode, useState } from 'react';
import { rectStyle } from '../../base/kit/geometry.ts';
import type { Layout } from '../../base/graph/layout.ts';
import { Bands, CellLegend } from './Bands.tsx';
import './canvas.css';
import { ClientNode } from './ClientNode.tsx';
import { MachineNode } from './MachineNode.tsx';
import { NodeCountdown } from './NodeCountdown.tsx';
import { NodeFittings } from './NodeFittings.tsx';
import { Plates } from './Plates.tsx';
import { WaitingPods } from './WaitingPods.tsx';
import { WireLayer } from './WireLayer.tsx';
import { useView } from '../../base/stores/viewStore.ts';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { Shelf } from './Shelf.tsx';
import { Tags } from './tags/Tags.tsx';
import { KinLinesIn } from './KinLines.tsx';
import { StillHop } from './StillHop.tsx';
import type { Hop } from '../../base/story/Hop.ts';

const KUBECTL = { which: 'kubectl' };

interface Props {
  readonly layout: Layout;
  readonly hop: Hop | undefined;
  /** The keys of the nodes that show their countdown. On others it could answer a later question. */
  readonly timed: readonly string[];
  readonly children: ReactNode;
}

/** The map without camera, story and moving messages. Its children are placed in the diagram's pixels. */
export function StillMap({ layout, hop, timed, children }: Props) {
  const [root, setRoot] = useState<HTMLElement | null>(null);
  const selected = useView((s) => s.selected);
  const isFiltered = useView((s) => s.namespace !== '');
  const hasShelf = useCluster((s) => selected in s.objects) || isFiltered || layout.details;
  return (
    <div className="still-map" ref={setRoot} style={{ width: layout.width, height: layout.height }}>
      <Bands layout={layout} />
      {hasShelf ? <Shelf layout={layout} shows={selected} /> : <CellLegend layout={layout} />}
      <WireLayer layout={layout} />
      {[...layout.places.values()].map((place, index) => (
        <ul key={place.name} style={rectStyle(place)}>
          <MachineNode
            data={{
              place,
              layout,
              index,
              isEditable: false,
              Fittings: NodeFittings,
              Countdown: timed.includes(`Node/${place.name}`) ? NodeCountdown : undefined,
            }}
          />
        </ul>
      ))}
      <ul style={rectStyle(layout.kubectl)}>
        <ClientNode data={KUBECTL} />
      </ul>
      <Plates layout={layout} />
      <WaitingPods layout={layout} />
      <Tags layout={layout} />
      {hasShelf && <KinLinesIn layout={layout} root={root} />}
      {hop && <StillHop l={layout} hop={hop} />}
      {children}
    </div>
  );
}
