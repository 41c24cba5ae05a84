import type { ClusterConfig } from '../../engine/api/ClusterConfig.ts';
import type { NodeDescription } from '../../engine/api/nodes/NodeDescription.ts';
import { descriptionOf } from '../../engine/api/nodes/NodeDescription.ts';
import { tryNodes } from '../../engine/api/nodes/readNodes.ts';
import { ALL_SCENARIOS, scenarioConfig } from './scenarios.ts';
import { isOld } from '../../engine/api/oldNumbers.ts';

interface Origin {
  /** Is '' for a cluster that no scenario gives. */
  readonly scenario: string;
  readonly nodes?: readonly NodeDescription[];
}

/** Saved work keeps its version of Kubernetes, which only tells the scenario `old` from the others. */
function shapeOf({ version = '', ...config }: ClusterConfig): string {
  return JSON.stringify([config, isOld(version)]);
}

/** Returns the scenario that a cluster was started from, and its workers if they were described. */
export function originOf(config: ClusterConfig): Origin {
  const shape = shapeOf(config);
  for (const nodes of [undefined, config.workers.map(descriptionOf)]) {
    const found = ALL_SCENARIOS.find(({ id }) => {
      const own = tryNodes(scenarioConfig(id, config.seed), nodes);
      return !(own instanceof Error) && shapeOf(own) === shape;
    });
    if (found) return { scenario: found.id, ...(nodes && { nodes }) };
  }
  return { scenario: '' };
}
