import type { Node } from '../../api/core/node/fields.ts';
import type { Pod } from '../../api/core/pod/fields.ts';
import type { Service } from '../../api/core/service/fields.ts';
import type {
  Endpoint,
  EndpointPort,
  EndpointSlice,
} from '../../api/discovery/endpointslice/fields.ts';
import { semanticEqual } from '../../api/meta/semanticEqual.ts';
import { isEndpoint } from '../common/servicePods.ts';
import {
  addressTypes,
  endpointOf,
  identityOf,
  labelsChanged,
  labelsOf,
  newSlice,
  portKey,
  portsOf,
} from './endpoints.ts';
import { hintZones } from './hintZones.ts';
import { isTopologyAware } from './topologyMode.ts';
import { PodMemo } from '../common/PodMemo.ts';

/** Endpoints in one slice at most. */
const MAX = 100;

type AddressType = ReturnType<typeof addressTypes>[number];
type Slices = readonly EndpointSlice[];

/** The slices to create, update and delete. */
export interface SliceChanges {
  readonly create: Slices;
  readonly update: Slices;
  readonly remove: Slices;
  /** Errors for Pods whose node is unknown; the sync is retried. */
  readonly errors: readonly string[];
  /** Events about topology aware routing. */
  readonly notes: readonly HintsNote[];
}

/** An Event about a Service's hints. */
export interface HintsNote {
  readonly type: 'Normal' | 'Warning';
  readonly reason: string;
  readonly message: string;
}

interface Wanted {
  readonly ports: readonly EndpointPort[];
  readonly endpoints: Map<string, Endpoint>;
}

function isOwned(slice: EndpointSlice, s: Service): boolean {
  const refs = slice.metadata?.ownerReferences ?? [];
  return refs.some((r) => r.uid === s.metadata?.uid && r.kind === 'Service');
}

interface WantedOfInput {
  readonly nodeOf: (name: string) => Node | undefined;
  readonly errors: string[];
}

/** A Pod's endpoint, and the inputs that it has besides Pod and Service. */
interface Entry {
  readonly nodeName: string;
  readonly node: Node | undefined;
  readonly ports: readonly EndpointPort[];
  readonly key: string;
  readonly endpoint: Endpoint;
  /** Is undefined without an address of the type. */
  readonly id: string | undefined;
}

const entries = { IPv4: new PodMemo<Entry>(), IPv6: new PodMemo<Entry>() };

function entryOf(s: Service, pod: Pod, type: AddressType, nodeOf: WantedOfInput['nodeOf']): Entry {
  const nodeName = pod.spec?.nodeName ?? '';
  const node = nodeOf(nodeName);
  const ports = portsOf(s, pod);
  const endpoint = endpointOf(s, pod, node, type);
  const id = endpoint.addresses?.length ? identityOf(endpoint) : undefined;
  return { nodeName, node, ports, key: portKey(ports), endpoint, id };
}

/** Endpoints by equal ports, in the order of the Pods. */
function wantedOf(
  s: Service,
  pods: readonly Pod[],
  type: AddressType,
  { nodeOf, errors }: WantedOfInput,
): Map<string, Wanted> {
  const out = new Map<string, Wanted>();
  const known = entries[type].of(s, pods);
  for (const pod of pods) {
    let entry = known?.get(pod);
    if (!entry || entry.node !== nodeOf(entry.nodeName)) {
      if (!isEndpoint(pod, true)) continue;
      entry = entryOf(s, pod, type, nodeOf);
      known?.set(pod, entry);
    }
    const { key, ports, node, nodeName, id } = entry;
    let group = out.get(key);
    if (!group) out.set(key, (group = { ports, endpoints: new Map() }));
    if (!node && !s.spec?.publishNotReadyAddresses) {
      const { namespace, name } = s.metadata ?? {};
      errors.push(
        `skipping Pod ${pod.metadata?.name} for Service ${namespace}/${name}: Node ${nodeName} Not Found`,
      );
      continue;
    }
    if (id !== undefined) group.endpoints.set(id, entry.endpoint);
  }
  return out;
}

/** Divides endpoints among zones, as the Service's annotation requests. */
function hint(
  groups: ReadonlyMap<string, Wanted>,
  existing: Slices,
  nodes: readonly Node[],
  type: AddressType,
): readonly HintsNote[] {
  const before = existing.flatMap((x) => x.endpoints ?? []);
  const all = [...groups.values()].flatMap((g) => [...g.endpoints.values()]);
  const { zones, why } = hintZones(all, before, nodes);
  for (const { endpoints } of groups.values()) {
    for (const [id, e] of endpoints) {
      const name = zones.get(id);
      if (name !== undefined) endpoints.set(id, { ...e, hints: { forZones: [{ name }] } });
    }
  }
  const about = `, addressType: ${type}`;
  if (why !== undefined) {
    return [{ type: 'Warning', reason: 'TopologyAwareHintsDisabled', message: why + about }];
  }
  if (before.some((e) => e.hints !== undefined)) return [];
  const message = `Topology Aware Hints has been enabled${about}`;
  return [{ type: 'Normal', reason: 'TopologyAwareHintsEnabled', message }];
}

/** A slice being edited. */
interface Draft {
  readonly old: EndpointSlice | undefined;
  endpoints: Endpoint[];
  changed: boolean;
}

/** For the endpoints of a large slice: their identities, and the wanted ones that equalled them. */
const compared = new WeakMap<EndpointSlice, { ids: readonly string[]; equal: Endpoint[] }>();

/** Returns a slice with the endpoints that stay, and removes these from `wanted`. */
function kept(slice: EndpointSlice, s: Service, wanted: Map<string, Endpoint>): Draft {
  const endpoints: Endpoint[] = [];
  const old = slice.endpoints ?? [];
  let changed = labelsChanged(slice.metadata?.labels, labelsOf(s));
  const known = compared.get(slice) ?? { ids: old.map(identityOf), equal: [...old] };
  if (old.length >= MAX / 2) compared.set(slice, known);
  known.ids.forEach((id, i) => {
    const now = wanted.get(id);
    if (!now) return;
    wanted.delete(id);
    const same = semanticEqual(now, known.equal[i]);
    if (same) known.equal[i] = now;
    else changed = true;
    endpoints.push(same ? old[i]! : now);
  });
  if (changed || endpoints.length !== old.length) compared.delete(slice);
  return { old: slice, endpoints, changed: changed || endpoints.length !== old.length };
}

function fill(d: Draft, wanted: Map<string, Endpoint>): void {
  for (const [id, e] of wanted) {
    if (d.endpoints.length >= MAX) return;
    d.endpoints.push(e);
    d.changed = true;
    wanted.delete(id);
  }
}

/** Returns the slice with the least room that still fits `n` endpoints. */
function closest(drafts: readonly Draft[], n: number): Draft | undefined {
  let best: Draft | undefined;
  let least = MAX;
  for (const d of drafts) {
    const room = MAX - (n + d.endpoints.length);
    if (d.changed || room < 0 || room >= least) continue;
    least = room;
    best = d;
  }
  return best;
}

/** Fills changed slices first, the fullest before others; then one that takes all; then new ones. */
function byPorts(s: Service, existing: Slices, w: Wanted): readonly Draft[] {
  const wanted = w.endpoints;
  const drafts = existing.map((slice) => kept(slice, s, wanted));
  const changed = drafts.filter((d) => d.changed && d.endpoints.length > 0);
  for (const d of changed.sort((a, b) => b.endpoints.length - a.endpoints.length)) fill(d, wanted);
  while (wanted.size > 0) {
    const room = wanted.size < MAX ? closest(drafts, wanted.size) : undefined;
    const d = room ?? { old: undefined, endpoints: [], changed: true };
    if (!room) drafts.push(d);
    fill(d, wanted);
  }
  return drafts;
}

function byType(
  s: Service,
  existing: Slices,
  groups: ReadonlyMap<string, Wanted>,
  type: AddressType,
): SliceChanges {
  const create: EndpointSlice[] = [];
  const update: EndpointSlice[] = [];
  const remove: EndpointSlice[] = existing.filter((x) => !isOwned(x, s));
  const owned = existing.filter((x) => isOwned(x, s));
  const labels = labelsOf(s);
  for (const [key, group] of groups) {
    const same = owned.filter((x) => portKey(x.ports ?? []) === key);
    for (const d of byPorts(s, same, group)) {
      if (!d.old) create.push(newSlice(s, type, group.ports, d.endpoints));
      else if (d.endpoints.length === 0 && (d.old.endpoints?.length ?? 0) > 0) remove.push(d.old);
      else if (d.changed) {
        const metadata = { ...d.old.metadata, labels };
        update.push({ ...d.old, metadata, endpoints: d.endpoints });
      }
    }
  }
  remove.push(...owned.filter((x) => !groups.has(portKey(x.ports ?? []))));
  return withPlaceholder(s, existing, { create, update, remove, errors: [], notes: [] }, type);
}

/** A Service without endpoints keeps one empty slice. */
function withPlaceholder(
  s: Service,
  existing: Slices,
  c: SliceChanges,
  type: AddressType,
): SliceChanges {
  if (existing.length !== c.remove.length || c.create.length > 0) return c;
  const placeholder = newSlice(s, type, [], []);
  const only = c.remove.length === 1 ? c.remove[0]! : undefined;
  if (only && isPlaceholder(only, placeholder)) return { ...c, remove: [] };
  return { ...c, create: [placeholder] };
}

function isPlaceholder(slice: EndpointSlice, p: EndpointSlice): boolean {
  return (
    (slice.endpoints?.length ?? 0) === 0 &&
    (slice.ports?.length ?? 0) === 0 &&
    slice.addressType === p.addressType &&
    semanticEqual(slice.metadata?.labels, p.metadata?.labels)
  );
}

/** Reuses a slice that would be deleted instead of creating a new one. */
function recycled(s: Service, c: SliceChanges): SliceChanges {
  const create = [...c.create];
  const update = [...c.update];
  const remove: EndpointSlice[] = [];
  for (const old of c.remove) {
    const fresh = create.at(-1);
    if (fresh && fresh.addressType === old.addressType && isOwned(old, s)) {
      create.pop();
      const { labels } = fresh.metadata ?? {};
      const metadata = { ...old.metadata, ...(labels ? { labels } : {}) };
      update.push({ ...fresh, metadata });
    } else remove.push(old);
  }
  return { ...c, create, update, remove };
}

interface ReconcileInput {
  readonly nodeOf: (name: string) => Node | undefined;
  readonly nodes?: (() => readonly Node[]) | undefined;
}

/**
 * Returns the changes to a Service's slices. Only topology aware routing calls `nodes`.
 * Models: k8s.io/endpointslice/reconciler.go Reconcile
 */
export function reconcile(
  s: Service,
  pods: readonly Pod[],
  existing: Slices,
  { nodeOf, nodes = () => [] }: ReconcileInput,
): SliceChanges {
  const types = addressTypes(s);
  const errors: string[] = [];
  const notes: HintsNote[] = [];
  const remove = existing.filter((x) => !types.includes(x.addressType as AddressType));
  const create: EndpointSlice[] = [];
  const update: EndpointSlice[] = [];
  for (const type of types) {
    const groups = wantedOf(s, pods, type, { nodeOf, errors });
    const own = existing.filter((x) => x.addressType === type);
    if (isTopologyAware(s)) notes.push(...hint(groups, own, nodes(), type));
    const c = recycled(s, byType(s, own, groups, type));
    create.push(...c.create);
    update.push(...c.update);
    remove.push(...c.remove);
  }
  return { create, update, remove, errors, notes };
}
