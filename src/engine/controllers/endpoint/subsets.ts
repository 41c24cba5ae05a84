import type {
  EndpointAddress,
  EndpointPort,
  Endpoints,
  EndpointSubset,
} from '../../api/core/endpoints/fields.ts';
import type { Pod } from '../../api/core/pod/fields.ts';
import type { Service } from '../../api/core/service/fields.ts';
import { isPodReady } from '../common/podCondition.ts';
import { findPort, isEndpoint, shouldSetHostname } from '../common/servicePods.ts';
import { PodMemo } from '../common/PodMemo.ts';
import { decode } from '../../api/fields/decode.ts';
import { ENDPOINT_ADDRESS } from '../../api/core/endpoints/fields.ts';

/** A Pod's address, and its ports by their text. */
interface Behind {
  readonly address: EndpointAddress;
  readonly ready: boolean;
  readonly ports: readonly (readonly [string, EndpointPort | undefined])[];
}

interface PortGroup {
  readonly port: EndpointPort | undefined;
  readonly behind: Behind[];
}

function addressOf(s: Service, pod: Pod): EndpointAddress | undefined {
  const wants6 = s.spec?.ipFamilies?.[0] === 'IPv6';
  const ips = (pod.status?.podIPs ?? []).map((x) => x.ip ?? '');
  const ip = ips.find((x) => x.includes(':') === wants6);
  if (ip === undefined) return undefined;
  const { namespace, name, uid } = pod.metadata ?? {};
  return {
    ip,
    ...(shouldSetHostname(pod, s) ? { hostname: pod.spec!.hostname! } : {}),
    ...(pod.spec?.nodeName ? { nodeName: pod.spec.nodeName } : {}),
    targetRef: { kind: 'Pod', namespace: namespace!, name: name!, uid: uid! },
  };
}

function portsOf(s: Service, pod: Pod): readonly (EndpointPort | undefined)[] {
  const ports = s.spec?.ports ?? [];
  if (ports.length === 0) return s.spec?.clusterIP === 'None' ? [undefined] : [];
  return ports.flatMap((p) => {
    const port = findPort(pod, p);
    if (port === undefined) return [];
    const { name, protocol, appProtocol } = p;
    return [
      {
        ...(name ? { name } : {}),
        port,
        protocol: protocol ?? 'TCP',
        ...(appProtocol === undefined ? {} : { appProtocol }),
      },
    ];
  });
}

function portText(p: EndpointPort | undefined): string {
  return p ? `${p.name ?? ''}|${p.port}|${p.protocol}|${p.appProtocol ?? ''}` : '';
}

/** Orders addresses by the text of their IP, then by their Pod's uid. */
export function byAddress(a: EndpointAddress, b: EndpointAddress): number {
  if (a.ip !== b.ip) return a.ip! < b.ip! ? -1 : 1;
  return (a.targetRef?.uid ?? '') < (b.targetRef?.uid ?? '') ? -1 : 1;
}

function sortedSubset(ports: readonly EndpointPort[], behind: readonly Behind[]): EndpointSubset {
  const sorted = [...behind].sort((a, b) => byAddress(a.address, b.address));
  const addresses = sorted.filter((b) => b.ready).map((b) => b.address);
  const notReadyAddresses = sorted.filter((b) => !b.ready).map((b) => b.address);
  return {
    ...(addresses.length > 0 ? { addresses } : {}),
    ...(notReadyAddresses.length > 0 ? { notReadyAddresses } : {}),
    ...(ports.length > 0 ? { ports } : {}),
  };
}

/** Ports with the same addresses become one subset. Models: pkg/api/v1/endpoints RepackSubsets */
function packed(groups: readonly PortGroup[]): readonly EndpointSubset[] {
  const byAddresses = new Map<string, { ports: EndpointPort[]; behind: readonly Behind[] }>();
  for (const { port, behind } of groups) {
    const ids =
      groups.length > 1
        ? behind.map((b) => `${b.address.ip} ${b.address.targetRef?.uid} ${b.ready}`)
        : [];
    const key = ids.sort().join();
    const same = byAddresses.get(key);
    if (!same) {
      const ports = port ? [port] : [];
      byAddresses.set(key, { ports, behind });
    } else if (port) same.ports.push(port);
  }
  return [...byAddresses.keys()].sort().map((key) => {
    const { ports, behind } = byAddresses.get(key)!;
    return sortedSubset(ports, behind);
  });
}

const entries = new PodMemo<Behind>();

/** The address is decoded, so that all stored versions of the Endpoints share it. */
function entryOf(s: Service, pod: Pod): Behind | undefined {
  const tolerant = s.spec?.publishNotReadyAddresses ?? false;
  const address = isEndpoint(pod, tolerant) ? addressOf(s, pod) : undefined;
  return (
    address && {
      address: decode(ENDPOINT_ADDRESS, address).value as EndpointAddress,
      ready: tolerant || isPodReady(pod),
      ports: portsOf(s, pod).map((port) => [portText(port), port]),
    }
  );
}

/**
 * Returns the addresses of a Service's Pods by port.
 * Models: pkg/controller/endpoint syncService
 */
export function subsetsOf(s: Service, pods: readonly Pod[]): readonly EndpointSubset[] {
  const groups = new Map<string, PortGroup>();
  const known = entries.of(s, pods);
  for (const pod of pods) {
    let entry = known?.get(pod);
    if (!entry) {
      entry = entryOf(s, pod);
      if (!entry) continue;
      known?.set(pod, entry);
    }
    for (const [key, port] of entry.ports) {
      let group = groups.get(key);
      if (!group) groups.set(key, (group = { port, behind: [] }));
      group.behind.push(entry);
    }
  }
  return packed([...groups.values()]);
}

const CAPACITY = 1000;

/** The annotation of Endpoints that list only a part of their addresses. */
export const OVER_CAPACITY = 'endpoints.kubernetes.io/over-capacity';

/** Shortens lists in proportion to their lengths, to at most `room` items in all. */
function shortened<T>(lists: readonly (readonly T[])[], room: number): readonly (readonly T[])[] {
  const total = lists.reduce((n, list) => n + list.length, 0);
  let left = room;
  return lists.map((list) => {
    const kept = list.slice(0, Math.min(left, Math.ceil((list.length * room) / total)));
    left -= kept.length;
    return kept;
  });
}

/** Limits Endpoints to 1,000 addresses, ready ones first. Models: truncateEndpoints */
export function withinCapacity(e: Endpoints): Endpoints {
  const all = e.subsets ?? [];
  const count = (list: 'addresses' | 'notReadyAddresses'): number =>
    all.reduce((n, s) => n + (s[list]?.length ?? 0), 0);
  if (count('addresses') + count('notReadyAddresses') <= CAPACITY) return e;
  const ready = shortened(
    all.map((s) => s.addresses ?? []),
    CAPACITY,
  );
  const others = shortened(
    all.map((s) => s.notReadyAddresses ?? []),
    Math.max(0, CAPACITY - count('addresses')),
  );
  const subsets = all
    .map(({ ports }, i) => ({
      ...(ready[i]!.length > 0 && { addresses: ready[i] }),
      ...(others[i]!.length > 0 && { notReadyAddresses: others[i] }),
      ...(ports && { ports }),
    }))
    .filter((s) => s.addresses ?? s.notReadyAddresses);
  const annotations = { ...e.metadata?.annotations, [OVER_CAPACITY]: 'truncated' };
  return { ...e, metadata: { ...e.metadata, annotations }, subsets };
}
