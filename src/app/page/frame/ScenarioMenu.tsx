import { ChevronDown } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { hasMixedWorkers } from '../../base/stores/hasMixedWorkers.ts';
import { computedKey } from '../../base/kit/translate.ts';
import type { Scenario } from '../../../scenarios/scenarios.ts';
import {
  KUBEADM_SCENARIOS,
  MIXED,
  PRESETS,
  SCENARIOS,
  scenarioOf,
} from '../../../scenarios/scenarios.ts';
import { fetchClicked } from '../../base/kit/fetchLate.ts';
import type { MenuEntry } from '../../base/kit/LazyMenu.tsx';
import { LazyMenu } from '../../base/kit/LazyMenu.tsx';
import { readSettings } from '../../base/link/readSettings.ts';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { useSavedWorkEntries } from './useSavedWorkEntries.ts';

async function startScenario(id: string): Promise<void> {
  await (await fetchClicked(() => import('./startScenario.ts')))?.startScenario(id);
}

function sizeOf({ controlPlanes, workers, preset, prepared = [] }: Scenario) {
  return {
    controlPlanes: controlPlanes.length,
    workers: preset?.nodes ?? workers.length + prepared.length,
  };
}

/** Machines that the open cluster has, or is going to have. */
function useSize(): { controlPlanes: number; workers: number } {
  const machines = useCluster((s) => s.machines);
  const count = useCluster((s) => s.totals?.nodes ?? s.machines.length);
  const controlPlanes = useCluster(
    (s) => s.machines.filter((m) => s.nodes[m]?.controlPlane).length,
  );
  if (machines.length > 0) return { controlPlanes, workers: count - controlPlanes };
  return sizeOf(scenarioOf(readSettings(window.location.search).scenario));
}

/** Returns the open cluster's size, and what can take its place: saved work, or a new cluster. */
export function useScenarios(): { title: string; entries: () => readonly MenuEntry[] } {
  const { t } = useTranslation('frame');
  const title = t('scenarioNodes', useSize());
  const saved = useSavedWorkEntries();
  const sizes = (): readonly MenuEntry[] =>
    [MIXED, ...SCENARIOS, ...PRESETS].map((s) => {
      const size = t('scenarioNodes', sizeOf(s));
      const act = (): void => void startScenario(s.id);
      return {
        id: `scenario/${s.id}`,
        label: s === MIXED ? t('scenario.mixed') : size,
        heading: s === MIXED ? t('scenario.heading') : undefined,
        checked: size === title && (s === MIXED) === hasMixedWorkers(),
        act,
        apart: s === PRESETS[0] || (s === MIXED && saved.length > 0),
      };
    });
  const forExercises = (): readonly MenuEntry[] =>
    KUBEADM_SCENARIOS.map(({ id }, i) => ({
      id: `scenario/${id}`,
      label: t(computedKey(`frame:scenario.${id}`)),
      heading: i === 0 ? t('scenario.kubeadm') : undefined,
      act: () => void startScenario(id),
      apart: i === 0,
    }));
  return { title, entries: () => [...saved, ...sizes(), ...forExercises()] };
}

/** The menu of cluster sizes. */
export function ScenarioMenu() {
  const { t } = useTranslation('frame');
  const { title, entries } = useScenarios();
  return (
    <LazyMenu
      name={`${t('scenario')}: ${title}`}
      dataId="button/scenario"
      className="btn bare"
      entries={entries}
    >
      {title}
      <ChevronDown size={14} strokeWidth={1.75} aria-hidden className="ic flip" />
    </LazyMenu>
  );
}
