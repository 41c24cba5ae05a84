import * as v from 'valibot';
import type { ClusterConfig } from '../../engine/api/ClusterConfig.ts';
import { NodeError, orNodeError } from '../../engine/api/nodes/NodeError.ts';
import { withNodes } from '../../engine/api/nodes/readNodes.ts';
import { scenarioConfig } from '../scenarios/scenarios.ts';

interface Start {
  readonly cluster: string;
  readonly seed: number;
  readonly nodes?: unknown;
}

/** Returns the cluster with which a lesson or a chapter starts. */
export function startConfig({ cluster, seed, nodes }: Start): ClusterConfig {
  return withNodes(scenarioConfig(cluster, seed), nodes);
}

function pathItem(key: string | number): v.UnknownPathItem {
  return { type: 'unknown', origin: 'value', input: undefined, key, value: undefined };
}

/** Reports a mistake in `start.nodes` at its field. */
export function checkNodes<S extends Start>() {
  return v.rawCheck<S>(({ dataset, addIssue }) => {
    const result = dataset.typed && orNodeError(() => startConfig(dataset.value));
    if (!(result instanceof NodeError)) return;
    const message = `invalid ${result.message}`;
    addIssue({ message, path: [pathItem('nodes'), ...result.path.map(pathItem)] });
  });
}
