import type { MachineConfig } from '../../../engine/api/ClusterConfig.ts';
import { ZONE_LABEL } from '../../../engine/api/machines.ts';
import type { NodeRow, ObjectRow } from '../../../protocol/rows.ts';
import { CELL, nodeModel } from '../../base/draw/nodeModel.ts';
import { isAside } from '../../base/graph/joining.ts';
import type { Fittings, MachineInput } from '../../base/graph/MachineInput.ts';
import { textWidth } from '../../base/kit/textWidth.ts';
import { volumesOn } from './localDisks.ts';

type Expected = Pick<MachineConfig, 'name'> & Partial<MachineConfig>;

/** The expected machines, used to draw the cluster's outline before the worker responds. */
export interface ExpectedMachines {
  readonly controlPlanes: readonly Expected[];
  readonly workers: readonly Expected[];
}

/** The width that a tag needs for its icon, and for the count of further labels. */
const TAG_ICON_W = 25;
const TAG_COUNT_W = 22;

/** `worker-2` before `worker-10`. */
const byNumber = new Intl.Collator('en', { numeric: true });

/** Workers in a zone come first, and machines that have not joined last. */
function rankOf({ controlPlane, aside, zone }: MachineInput): number {
  return controlPlane ? 0 : aside ? 3 : zone ? 1 : 2;
}

function compare(a: MachineInput, b: MachineInput): number {
  const isNumbered = (m: MachineInput): number => +(m.controlPlane || /\d$/.test(m.name));
  return (
    rankOf(a) - rankOf(b) ||
    byNumber.compare(a.zone ?? '', b.zone ?? '') ||
    isNumbered(b) - isNumbered(a) ||
    byNumber.compare(a.name, b.name)
  );
}

function fittingsOf(row: NodeRow, volumes: readonly ObjectRow[]): Fittings {
  const {
    labels: [first, second],
    taints,
    isCordoned,
  } = nodeModel(row);
  return {
    tagWidth: first ? textWidth(first, 12, 'mono') + TAG_ICON_W + (second ? TAG_COUNT_W : 0) : 0,
    lids: +isCordoned + Math.min(taints.length, 1),
    disks: volumesOn(row.name, volumes).length,
  };
}

/** Returns the machines in the map's order. Without `volumes`, no room is kept for fittings. */
export function machineInputs(
  rows: readonly NodeRow[],
  expected: ExpectedMachines,
  volumes?: readonly ObjectRow[],
): MachineInput[] {
  const outline: MachineInput[] = [
    ...expected.controlPlanes.map(({ name }) => ({ name, controlPlane: true })),
    ...expected.workers.map(({ name, cpu, labels }) => ({
      name,
      controlPlane: false,
      zone: labels?.[ZONE_LABEL] ?? '',
      cpuCells: Number(cpu) || 0,
    })),
  ];
  const present = rows.map((row): MachineInput => {
    const { name, controlPlane } = row;
    const aside = !controlPlane && isAside(row);
    return {
      name,
      controlPlane,
      aside,
      zone: controlPlane || aside ? '' : row.zone,
      cpuCells:
        row.milliCPU / CELL.milliCPU || (outline.find((m) => m.name === name)?.cpuCells ?? 0),
      memoryCells: row.memory / CELL.memory,
      ...(volumes && { fittings: fittingsOf(row, volumes) }),
    };
  });
  return (present.length > 0 ? present : outline).sort(compare);
}
