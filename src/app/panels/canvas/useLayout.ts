import { useMemo } from 'react';
import type { Layout, Level, MapSetting } from '../../base/graph/layout.ts';
import { layout } from '../../base/graph/layout.ts';
import type { MachineInput } from '../../base/graph/MachineInput.ts';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { useReal } from '../../base/stores/realStore.ts';
import { useView } from '../../base/stores/viewStore.ts';
import { localVolumes } from './localDisks.ts';
import type { ExpectedMachines } from './machineInputs.ts';
import { machineInputs } from './machineInputs.ts';
import { hasGuests } from './shownPods.ts';

/** The geometry; a new one only when machines come, go or need other room, or the level, the box or its layers change. */
export function useLayout(expected: ExpectedMachines, level: Level, given: MapSetting): Layout {
  const { width, height, fullTanks = false } = given;
  const nodes = useCluster((s) => s.nodes);
  const guests = useCluster(hasGuests);
  const details = useView((s) => given.details ?? s.details);
  const allPods = useReal((s) => s && s.namespace === '' && !s.unreadable.includes('Node'));
  const volumes = useCluster((s) => (level === 'card' ? localVolumes(s) : undefined));
  const key = useMemo(
    () => JSON.stringify(machineInputs(Object.values(nodes), expected, volumes)),
    [nodes, expected, volumes],
  );
  return useMemo(() => {
    const apiOnly = allPods === undefined ? undefined : { allPods };
    const setting = { width, height, details, guests, apiOnly, fullTanks };
    const machines = JSON.parse(key) as MachineInput[];
    return layout(machines, level, width > 0 && height > 0 ? setting : undefined);
  }, [key, level, width, height, details, guests, allPods, fullTanks]);
}
