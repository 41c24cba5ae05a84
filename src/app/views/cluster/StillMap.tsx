import { type ReactNode, useMemo, useState } from 'react';
import type { Layout } from '../../base/graph/layout.ts';
import { rectStyle } from '../../base/kit/geometry.ts';
import { CellLegend } from '../../panels/canvas/drawing/Bands.tsx';
import { KinLines } from '../../panels/canvas/drawing/KinLines.tsx';
import { KubectlNode } from '../../panels/canvas/drawing/KubectlNode.tsx';
import { MachineNode } from '../../panels/canvas/drawing/MachineNode.tsx';
import { MapClock, stoppedAt } from '../../panels/canvas/drawing/MapClock.ts';
import { MapDrawing } from '../../panels/canvas/drawing/MapDrawing.tsx';
import type { PodMarks } from '../../panels/canvas/drawing/PodMarks.ts';
import { Shelf } from '../../panels/canvas/drawing/Shelf.tsx';
import type { ClusterFacts } from './ClusterFacts.ts';
import { EXPECTED_MACHINE } from '../../panels/canvas/facts/readMap.ts';

interface Props {
  readonly facts: ClusterFacts;
  readonly marks: PodMarks;
  readonly layout: Layout;
  /** The keys of the nodes that show their countdown. On others it could answer a later question. */
  readonly timed: readonly string[];
  readonly children: ReactNode;
}

/** The map at one moment, without a camera. Its children are placed in the pixels of its layout. */
export function StillMap({
  facts: { map, shelf, kin, at },
  marks,
  layout,
  timed,
  children,
}: Props) {
  const [root, setRoot] = useState<HTMLElement | null>(null);
  const clock = useMemo(() => stoppedAt(at), [at]);
  const machines = (
    <>
      {[...layout.places.values()].map((card, index) => (
        <ul key={card.name} style={rectStyle(card)}>
          <MachineNode
            machine={map.machines[card.name] ?? EXPECTED_MACHINE}
            common={map.common}
            hasCountdown={timed.includes(`Node/${card.name}`)}
            {...{ marks, card, layout, index }}
          />
        </ul>
      ))}
      <ul style={rectStyle(layout.kubectl)}>
        <KubectlNode isViewer={false} />
      </ul>
    </>
  );
  return (
    <div className="still-map" ref={setRoot} style={{ width: layout.width, height: layout.height }}>
      <MapClock value={clock}>
        <MapDrawing facts={map} {...{ marks, layout, machines }}>
          {shelf ? (
            <Shelf {...shelf} problems={[]} layout={layout} />
          ) : (
            <CellLegend layout={layout} />
          )}
          <KinLines lines={kin} {...{ layout, root }} />
        </MapDrawing>
      </MapClock>
      {children}
    </div>
  );
}
