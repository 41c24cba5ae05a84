import type { Service } from '../../../engine/api/core/service/fields.ts';
import type { EndpointSlice } from '../../../engine/api/discovery/endpointslice/fields.ts';
import { hasLabels } from '../../../engine/api/helpers/labelSelector.ts';
import { SERVICE_NAME } from '../../../engine/network/rules/model/EndpointInfo.ts';
import type { RolloutService } from '../../../protocol/rollout.ts';
import type { Stored } from '../../read/ObjectSource.ts';
import type { StoredObjects } from '../../read/StoredObjects.ts';
import type { Rolled } from './Rolled.ts';

/** Returns the Service that selects a workload's Pods or template. Of several, one with a cluster IP comes first. */
export function rolloutService(
  objects: StoredObjects,
  workload: Rolled,
  pods: readonly Stored[],
): RolloutService | undefined {
  const { namespace = '' } = workload.metadata ?? {};
  if (objects.source.gaps?.hides('EndpointSlice', namespace)) return undefined;
  const labels = [workload.spec?.template, ...pods].map((pod) => pod?.metadata?.labels);
  const services = (objects.list('services', namespace) as readonly Service[]).filter(
    ({ spec: { type, selector = {} } = {} }) =>
      type !== 'ExternalName' &&
      Object.keys(selector).length > 0 &&
      labels.some((own) => hasLabels(selector, own)),
  );
  const name = (services.find((s) => s.spec?.clusterIP !== 'None') ?? services[0])?.metadata?.name;
  if (!name) return undefined;
  const ready = (objects.list('endpointslices', namespace) as readonly EndpointSlice[])
    .filter((slice) => slice.metadata?.labels?.[SERVICE_NAME] === name)
    .flatMap((slice) => slice.endpoints ?? [])
    .filter((endpoint) => endpoint.conditions?.ready !== false)
    .flatMap((endpoint) => endpoint.targetRef?.name ?? []);
  return { name, endpoints: [...new Set(ready)].sort() };
}
