import { ChevronDown } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { SCENARIOS, scenarioOf } from '../../scenarios/scenarios.ts';
import type { MenuEntry } from '../kit/LazyMenu.tsx';
import { LazyMenu } from '../kit/LazyMenu.tsx';
import { readSettings } from '../link/readSettings.ts';
import { readCluster, useCluster } from '../stores/clusterStore.ts';
import { startScenario } from './startScenario.ts';

/** Machines that the open cluster has, or is going to have. */
function useSize(): { controlPlanes: number; workers: number } {
  const machines = useCluster((s) => s.machines);
  const count = useCluster((s) => s.totals?.nodes ?? s.machines.length);
  const { nodes } = readCluster();
  const controlPlanes = machines.filter((m) => nodes[m]?.controlPlane).length;
  if (machines.length > 0) return { controlPlanes, workers: count - controlPlanes };
  const own = scenarioOf(readSettings(window.location.search).scenario);
  return { controlPlanes: own.controlPlanes.length, workers: own.workers.length };
}

/** Sizes of cluster to begin with; choosing one begins the open profile anew. */
export function ScenarioMenu() {
  const { t } = useTranslation('shell');
  const title = t('scenarioNodes', useSize());
  const entries = (): readonly MenuEntry[] =>
    SCENARIOS.map((s) => {
      const { controlPlanes, workers } = s;
      const size = { controlPlanes: controlPlanes.length, workers: workers.length };
      const label = t('scenarioNodes', size);
      const act = (): void => void startScenario(s.id);
      return { id: `scenario/${s.id}`, label, checked: label === title, act };
    });
  return (
    <LazyMenu
      name={`${t('scenario')}: ${title}`}
      dataId="button/scenario"
      className="btn bare hide-s"
      entries={entries}
    >
      {title}
      <ChevronDown size={14} strokeWidth={1.75} aria-hidden className="ic flip" />
    </LazyMenu>
  );
}
