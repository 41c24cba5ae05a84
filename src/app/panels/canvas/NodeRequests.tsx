import type { PodRow } from '../../../protocol/rows.ts';
import type { NodeModel } from '../../base/draw/nodeModel.ts';
import { sharesOf } from '../../base/draw/nodeModel.ts';
import { RequestCells } from '../../base/draw/RequestCells.tsx';
import { cellsForm, cellWidths } from '../../base/graph/cellWidths.ts';
import type { Layout } from '../../base/graph/layout.ts';
import type { Rect } from '../../base/kit/geometry.ts';
import { rectStyle } from '../../base/kit/geometry.ts';
import { useCan } from '../../base/stores/permissions.ts';
import { keyOfRow } from '../../base/stores/keyOfRow.ts';
import { usePodMarks } from './rules/podMarks.ts';
import { podsOn, useOfPods, usePods } from './usePods.ts';
import type { ClusterView } from '../../base/stores/ClusterView.ts';

/** Returns the Pods for which the scheduler has found no node. */
function refusedPods(node: string, cluster: ClusterView): readonly PodRow[] {
  return podsOn(node, cluster).filter(({ note }) => note.startsWith('0/'));
}

interface Props {
  readonly node: NodeModel;
  readonly box: Rect;
  readonly layout: Layout;
}

/** Renders a node's cells with the requests of its Pods, and those of a Pod that fits nowhere. */
export function NodeRequests({ node, box, layout }: Props) {
  const pods = usePods(node.name);
  const refused = useOfPods('', refusedPods);
  const explained = usePodMarks((s) => s.explained);
  const shown = refused.find((pod) => keyOfRow('Pod', pod) === explained) ?? refused[0];
  const isKnown = layout.apiOnly?.allPods ?? true;
  const showsWaiting = useCan('seeCauses') && isKnown;
  return (
    <RequestCells
      node={node}
      shares={isKnown ? sharesOf(pods) : undefined}
      waiting={showsWaiting && shown ? sharesOf([shown])[0] : undefined}
      cellWidths={cellWidths(layout)}
      form={cellsForm(box.h)}
      style={rectStyle(box)}
      data-usage={node.name}
    />
  );
}
