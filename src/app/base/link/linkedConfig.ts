import type { ClusterConfig } from '../../../engine/api/ClusterConfig.ts';
import { scenarioConfig } from '../../../course/scenarios/scenarios.ts';
import { fetchClicked } from '../kit/fetchLate.ts';
import type { Settings } from './readSettings.ts';

/** Returns the cluster that a URL names. Invalid `nodes` are ignored here, and reported by `parseLink`. */
export async function linkedConfig({ scenario, seed, nodes }: Settings): Promise<ClusterConfig> {
  const config = scenarioConfig(scenario, seed);
  if (nodes === '') return config;
  const reader = await fetchClicked(() => import('../../../engine/api/nodes/readNodes.ts'));
  const described = reader?.tryNodes(config, nodes) ?? config;
  return described instanceof Error ? config : described;
}
