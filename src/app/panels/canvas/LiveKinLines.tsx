import { useOptionsStore } from '@xyflow/react';
import { useMemo } from 'react';
import type { KinLine } from '../../base/graph/kin.ts';
import type { Layout } from '../../base/graph/layout.ts';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { useCan } from '../../base/stores/permissions.ts';
import { useLateSelection } from '../../base/stores/useLateSelection.ts';
import { useView } from '../../base/stores/viewStore.ts';
import { KinLines } from './drawing/KinLines.tsx';
import { readKin } from './facts/readShelf.ts';

/** The lines of the hovered or selected thing, under the live map's camera. */
export function LiveKinLines({ layout }: { layout: Layout }) {
  const flow = useOptionsStore((s) => s.domNode);
  const selected = useLateSelection();
  const uid = useView((s) => s.hovered) || selected;
  const hidesCauses = !useCan('seeCauses');
  // As text, equal lines render nothing.
  const text = useCluster((s) => JSON.stringify(readKin(uid, s, hidesCauses)));
  const lines = useMemo(() => JSON.parse(text) as KinLine[], [text]);
  return (
    <KinLines {...{ lines, layout }} root={flow?.querySelector('.react-flow__viewport') ?? null} />
  );
}
