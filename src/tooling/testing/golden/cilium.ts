import type { Service } from '../../../engine/api/core/service/fields.ts';
import type { EndpointSlice } from '../../../engine/api/discovery/endpointslice/fields.ts';
import { agentPortsOf } from '../../../engine/network/rules/ebpf/agentPortsOf.ts';
import { mapsOf } from '../../../engine/network/rules/ebpf/mapsOf.ts';
import {
  backendMapLines,
  flagsOf,
  serviceMapLines,
} from '../../../engine/network/rules/ebpf/mapsText.ts';
import type {
  Backend,
  Frontend,
  ServiceMaps,
} from '../../../engine/network/rules/ebpf/ServiceMaps.ts';
import { backendKey, frontendKey } from '../../../engine/network/rules/ebpf/ServiceMaps.ts';
import { serviceOfSlice } from '../../../engine/network/rules/model/EndpointInfo.ts';
import { familyOf } from '../../../engine/network/rules/model/ipFamily.ts';
import type { ServiceView } from '../../../engine/network/rules/model/ProxyModel.ts';
import { ProxyModels } from '../../../engine/network/rules/model/ProxyModel.ts';
import type {
  ChangedEntries,
  ChangedObject,
  CiliumCase,
  CiliumInput,
  MapEntries,
} from './ciliumCase.ts';
import { changesOf, frontendLine, inputOf, objectsOf } from './ciliumCase.ts';
import { difference } from './difference.ts';
import type { GoldenKind } from './GoldenKind.ts';
import { ZONE } from './ProxyReplay.ts';

function viewsOf(objects: ReadonlyMap<string, ChangedObject['object']>): Map<string, ServiceView> {
  const views = new Map<string, { service: Service; slices: EndpointSlice[] }>();
  const sorted = [...objects.keys()].sort().map((key) => objects.get(key)!);
  for (const service of sorted.filter((o) => o.kind === 'Service') as Service[])
    views.set(`${service.metadata?.namespace}/${service.metadata?.name}`, { service, slices: [] });
  for (const slice of sorted.filter((o) => o.kind === 'EndpointSlice') as EndpointSlice[])
    views.get(serviceOfSlice(slice))?.slices.push(slice);
  return views;
}

function lineOf(frontend: Frontend): string {
  const { backends, count, affinitySeconds } = frontend;
  const keyOf = (backend: Backend): string => backendKey(backend, frontend.protocol);
  const matched = backends.filter((b) => affinitySeconds > 0 && b.state === 'active');
  return frontendLine({
    flags: flagsOf(frontend).join('+'),
    count,
    qcount: backends.length - count,
    slots: backends.map(keyOf),
    affinitySeconds,
    affinityMatches: matched.map(keyOf),
    sourceRanges: [...new Set(frontend.sourceRanges)].filter((r) => familyOf(r) === 'IPv4'),
  });
}

function entriesOf(maps: ServiceMaps, nodeIP: string): MapEntries {
  const masters = serviceMapLines(maps, nodeIP).filter(({ slot }) => slot === 0);
  return Object.fromEntries([
    ...masters.map(({ frontend }) => [`frontend ${frontendKey(frontend)}`, lineOf(frontend)]),
    ...backendMapLines(maps).map(({ key, backend }) => [`backend ${key}`, backend.state]),
  ]) as MapEntries;
}

function replay({ config, steps }: CiliumInput, hasTopology: boolean): readonly ChangedEntries[] {
  const models = new ProxyModels(agentPortsOf);
  const objects = new Map<string, ChangedObject['object']>();
  let labels = config.nodeLabels;
  let maps: ServiceMaps | undefined;
  const entries = steps.map((step) => {
    for (const { key, isDeleted, object } of objectsOf(step)) {
      if (object.kind === 'Node') labels = object.metadata?.labels;
      else if (isDeleted) objects.delete(key);
      else objects.set(key, object);
    }
    const place = { node: config.nodeName, zone: labels?.[ZONE] ?? '' };
    maps = mapsOf(models.of(viewsOf(objects), place).ports, maps, hasTopology ? place : undefined);
    return entriesOf(maps, config.nodeIPs.IPv4 ?? '');
  });
  return changesOf(entries);
}

/** What Cilium's load balancer wrote into its maps, step by step. */
export const CILIUM_GOLDEN: GoldenKind = {
  kind: 'cilium',
  areaOf: () => 'maps',
  runCase(name, json, read = () => undefined) {
    const c = json as CiliumCase;
    const input = inputOf(name, c, read);
    const withTopology = c.mapsWithTopology && replay(input, true);
    return (
      difference(c.maps, replay(input, false), 'maps') ??
      difference(c.mapsWithTopology, withTopology, 'mapsWithTopology') ?? { equal: true }
    );
  },
};
