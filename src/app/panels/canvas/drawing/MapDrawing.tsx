import type { ReactNode } from 'react';
import { isUnfinished } from '../../../base/graph/joining.ts';
import type { Layout } from '../../../base/graph/layout.ts';
import { isSystem } from '../../../base/stores/isSystem.ts';
import type { MapFacts } from '../facts/readMap.ts';
import { Bands } from './Bands.tsx';
import { Tags } from './lateParts.ts';
import { Plates } from './Plates.tsx';
import type { PodMarks } from './PodMarks.ts';
import { WaitingPods } from './WaitingPods.tsx';
import { unconnected, WireLayer } from './WireLayer.tsx';
import '../canvas.css';

/** A second member that is still joining has no Raft line to name. */
function hasRaft({ machines, unwired }: MapFacts): boolean {
  const members = Object.keys(machines).filter((name) => machines[name]!.node?.controlPlane);
  return members.length !== 2 || !members.some((name) => unwired.includes(`${name}/etcd`));
}

function hasOwnPods({ machines }: MapFacts): boolean {
  return Object.values(machines).some(({ pods }) =>
    pods.some(({ row }) => !isSystem(row.namespace)),
  );
}

function hasTags({ machines, common }: MapFacts): boolean {
  return (
    common.newestVersion !== '' ||
    Object.values(machines).some(
      ({ node, programs, isLoggedIn }) =>
        isLoggedIn ||
        (node && (isUnfinished(node) || node.kubeadm?.state === 'running')) ||
        Object.values(programs).some(({ symptom }) => symptom),
    )
  );
}

interface Props {
  readonly facts: MapFacts;
  readonly marks: PodMarks;
  readonly layout: Layout;
  /** A `MachineNode` for each machine, and the clients, unless the camera places them. */
  readonly machines?: ReactNode;
  /** What lies beside the lines, such as the shelf. */
  readonly children: ReactNode;
}

/** Draws the map around its machines, in the pixels of its layout. */
export function MapDrawing({ facts, marks, layout, machines, children }: Props) {
  return (
    <>
      <Bands layout={layout} quorum={facts.common.quorum} hasPods={hasOwnPods(facts)} />
      <WireLayer layout={layout} without={unconnected(facts, layout)} />
      {machines}
      <Plates layout={layout} hasRaft={hasRaft(facts)} />
      {children}
      <WaitingPods waiting={facts.waiting} {...{ marks, layout }} />
      {hasTags(facts) && <Tags {...{ facts, layout }} />}
    </>
  );
}
