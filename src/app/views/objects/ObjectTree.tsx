import type { ClusterView } from '../../base/stores/ClusterView.ts';
import type { ViewFacts } from '../../base/picture/ViewProps.ts';
import { BasicObjects } from './BasicObjects.tsx';
import { OwnerRows } from './OwnerRows.tsx';
import { ownershipOf, OWNING, podsIn } from './ownership.ts';
import { WorkloadsOnNodes } from './WorkloadsOnNodes.tsx';
import type { Pointers } from './parts.tsx';
import type { PodChanges } from './PodChanges.ts';

/** More nodes or workloads than this leave no room for a column or a row for each. */
const MATRIX_MAX = 5;

interface Props extends Pointers {
  readonly cluster: ClusterView;
  readonly slide: ViewFacts & PodChanges;
}

/** The user's objects. The kinds that have remarks choose the arrangement: by namespace, by node or by owner. */
export function ObjectTree({ cluster, light, remarks, slide }: Props) {
  const ownership = ownershipOf(Object.values(cluster.objects), [...cluster.pods.values()]);
  const owning = OWNING.filter((kind) => remarks.has(kind)).length;
  if (remarks.size > 0 && owning === 0)
    return <BasicObjects {...ownership} {...{ light, remarks }} />;
  const families = ownership.families.filter(({ top }) => top);
  const used = new Set(families.flatMap(podsIn).map((pod) => pod.node));
  const nodes = cluster.machines
    .flatMap((name) => cluster.nodes[name] ?? [])
    .filter((node) => !node.controlPlane || used.has(node.name));
  const fits =
    Math.max(nodes.length, families.length) <= MATRIX_MAX &&
    !used.has('') &&
    families.every(({ branches }) => branches.length === 1);
  if (remarks.has('DaemonSet') && owning === remarks.size && fits)
    return <WorkloadsOnNodes {...{ families, nodes, light, remarks }} />;
  return <OwnerRows {...ownership} {...{ light, remarks, slide }} />;
}
