import { useMemo } from 'react';
import type { Layout, Level, MachineInput, Room } from '../graph/layout.ts';
import { layout } from '../graph/layout.ts';
import { useCluster } from '../stores/clusterStore.ts';
import { useView } from '../stores/viewStore.ts';
import { hasGuests } from './shownPods.ts';

/** The expected machines, used to draw the cluster's outline before the worker responds. */
export interface ExpectedMachines {
  readonly controlPlanes: number;
  readonly workers: number;
}

/** `worker-2` before `worker-10`. */
const byNumber = new Intl.Collator('en', { numeric: true });

function expected(e: ExpectedMachines): string {
  const masters = Array.from({ length: e.controlPlanes }, (_, i) => `*cp-${i + 1}`);
  const workers = Array.from({ length: e.workers }, (_, i) => `worker-${i + 1}`);
  return [...masters, ...workers].join(' ');
}

function present(names: readonly string[], controlPlanes: readonly string[]): string {
  const words = names.map((n) => (controlPlanes.includes(n) ? `*${n}` : n));
  return words.sort(byNumber.compare).join(' ');
}

function inputOf(word: string): MachineInput {
  const controlPlane = word.startsWith('*');
  return { name: controlPlane ? word.slice(1) : word, controlPlane };
}

/** The geometry; a new one only when machines come, go or change their role, or the level, the room or its layers change. */
export function useLayout(e: ExpectedMachines, level: Level, { width, height }: Room): Layout {
  const names = useCluster((s) => s.machines);
  const guests = useCluster(hasGuests);
  const details = useView((s) => s.details);
  const planes = useCluster((s) => s.machines.filter((n) => s.nodes[n]?.controlPlane).join(' '));
  const key = useMemo(
    () => (names.length === 0 ? expected(e) : present(names, planes.split(' '))),
    [names, planes, e],
  );
  return useMemo(() => {
    const room = width > 0 && height > 0 ? { width, height, details, guests } : undefined;
    return layout(key.split(' ').map(inputOf), level, room);
  }, [key, level, width, height, details, guests]);
}
