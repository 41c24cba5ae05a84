import type { NodeModel } from '../../../base/draw/nodeModel.ts';
import { sharesOf } from '../../../base/draw/nodeModel.ts';
import { RequestCells } from '../../../base/draw/RequestCells.tsx';
import { cellsForm, cellWidths } from '../../../base/graph/cellWidths.ts';
import type { Rect } from '../../../base/kit/geometry.ts';
import { rectStyle } from '../../../base/kit/geometry.ts';
import { keyOfRow } from '../../../base/stores/keyOfRow.ts';
import type { MachineProps } from './MachineProps.ts';

interface Props extends MachineProps {
  readonly node: NodeModel;
  readonly box: Rect;
}

/** Renders a node's cells with the requests of its Pods, and those of a Pod that fits nowhere. */
export function NodeRequests({ node, box, machine, common: { refused }, marks, layout }: Props) {
  const shown = refused.find((pod) => keyOfRow('Pod', pod) === marks.explained) ?? refused[0];
  const isKnown = layout.apiOnly?.allPods ?? true;
  return (
    <RequestCells
      node={node}
      shares={isKnown ? sharesOf(machine.pods.map(({ row }) => row)) : undefined}
      waiting={isKnown && shown ? sharesOf([shown])[0] : undefined}
      cellWidths={cellWidths(layout)}
      form={cellsForm(box.h)}
      style={rectStyle(box)}
      data-usage={node.name}
    />
  );
}
