import {
  controlPlaneMachine,
  FIRST_MACHINE_NAMES,
  preparedMachine,
  workerMachine,
} from '../../engine/api/machines.ts';
import type { ClusterConfig } from '../../engine/api/ClusterConfig.ts';
import { KUBERNETES_VERSION } from '../../engine/api/release.ts';

/** A cluster that the page can open, by its name in the URL (`?scenario=`). */
export interface Scenario extends Omit<ClusterConfig, 'seed' | 'addons' | 'epoch'> {
  readonly id: string;
}

function scenario(id: string, controlPlanes: number, workers: number): Scenario {
  return {
    id,
    controlPlanes: Array.from({ length: controlPlanes }, (_, i) => controlPlaneMachine(i)),
    workers: Array.from({ length: workers }, (_, i) => workerMachine(i)),
  };
}

/** Every cluster that the page offers. */
export const SCENARIOS: readonly Scenario[] = [
  scenario('default', 3, 3),
  scenario('small', 1, 1),
  scenario('single', 1, 5),
  scenario('seven', 3, 7),
  scenario('rack', 5, 24),
];

/** The default cluster with workers of different sizes. */
export const MIXED: Scenario = {
  ...scenario('mixed', 3, 0),
  workers: [4, 6, 8].map((cpu, i) => workerMachine(i, cpu)),
};

/** Large clusters that start with their workloads running. */
export const PRESETS: readonly Scenario[] = [
  { ...scenario('large-500', 3, 0), preset: { nodes: 500, pods: 15_000, services: 1000 } },
  { ...scenario('large', 3, 0), preset: { nodes: 5000, pods: 150_000, services: 10_000 } },
];

/** Clusters for exercises: with machines to join, with no node yet, one release behind, and with Killercoda's names. */
export const KUBEADM_SCENARIOS: readonly Scenario[] = [
  {
    ...scenario('spare', 1, 1),
    prepared: [preparedMachine('node-a', '10.0.0.18'), preparedMachine('node-b', '10.0.0.19')],
  },
  {
    ...scenario('bare', 0, 0),
    prepared: [controlPlaneMachine(0), workerMachine(0), workerMachine(1)].map((m) =>
      preparedMachine(m.name, m.ip),
    ),
  },
  { ...scenario('old', 1, 2), version: 'v1.35.7' },
  {
    id: 'playground',
    controlPlanes: [{ ...controlPlaneMachine(0), name: FIRST_MACHINE_NAMES[1] }],
    // An added `worker-1` needs its own address.
    workers: [{ ...workerMachine(0), name: 'node01', ip: '10.0.0.20' }],
  },
];

/** Clusters of the control-plane lab: as many members of etcd as there can be. */
const MEMBERS: readonly Scenario[] = [2, 4, 5, 6, 7].map((n) => scenario(`members-${n}`, n, 3));

/** Clusters in which no Service works until kube-proxy or the eBPF agent is installed. */
const WITHOUT_PROXY: readonly Scenario[] = [
  { ...scenario('no-proxy', 1, 1), kubeProxy: false },
  { ...scenario('no-proxy-ha', 3, 3), kubeProxy: false },
];

/** The cluster of a lesson that names no other. */
const LESSON = scenario('lesson', 1, 3);

/** Every cluster that a link may name. */
export const ALL_SCENARIOS: readonly Scenario[] = [
  LESSON,
  ...SCENARIOS,
  MIXED,
  ...KUBEADM_SCENARIOS,
  ...MEMBERS,
  ...WITHOUT_PROXY,
  ...PRESETS,
];

/** The scenario of a name; an unknown name and '' get the default: three and three machines. */
export function scenarioOf(id: string): Scenario {
  return ALL_SCENARIOS.find((s) => s.id === id) ?? SCENARIOS[0]!;
}

/** A scenario's cluster. */
export function scenarioConfig(id: string, seed: number): ClusterConfig {
  const {
    id: _,
    controlPlanes,
    workers,
    version = KUBERNETES_VERSION,
    ...optional
  } = scenarioOf(id);
  return { seed, controlPlanes, workers, addons: true, ...optional, version };
}
