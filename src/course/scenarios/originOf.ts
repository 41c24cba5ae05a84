import type { ClusterConfig } from '../../engine/api/ClusterConfig.ts';
import type { NodeDescription } from '../../engine/api/nodes/NodeDescription.ts';
import { descriptionOf } from '../../engine/api/nodes/NodeDescription.ts';
import { tryNodes } from '../../engine/api/nodes/readNodes.ts';
import { ALL_SCENARIOS, scenarioConfig } from './scenarios.ts';
import { withPresentRules } from '../../engine/api/strictFrom.ts';

interface Origin {
  /** Is '' for a cluster that no scenario gives. */
  readonly scenario: string;
  readonly nodes?: readonly NodeDescription[];
}

/** Returns the scenario that a cluster was started from, and its workers if they were described. */
export function originOf(config: ClusterConfig): Origin {
  const text = JSON.stringify(withPresentRules(config));
  for (const nodes of [undefined, config.workers.map(descriptionOf)]) {
    const found = ALL_SCENARIOS.find(
      ({ id }) => JSON.stringify(tryNodes(scenarioConfig(id, config.seed), nodes)) === text,
    );
    if (found) return { scenario: found.id, ...(nodes && { nodes }) };
  }
  return { scenario: '' };
}
