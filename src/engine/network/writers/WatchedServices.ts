import type { Node } from '../../api/core/node/fields.ts';
import type { Service } from '../../api/core/service/fields.ts';
import type { EndpointSlice } from '../../api/discovery/endpointslice/fields.ts';
import type { ApiClient } from '../../client/ApiClient.ts';
import { Informer, keyOfObject } from '../../client/Informer.ts';
import type { Actor } from '../../sim/Actor.ts';
import type { PMap } from '../../sim/PMap.ts';
import { serviceOfSlice } from '../rules/model/EndpointInfo.ts';
import type { Place, ProxyModel, ProxyModels, ServiceView } from '../rules/model/ProxyModel.ts';
import type { ProxiedPort } from '../rules/model/ProxyTracker.ts';

/** Name of the index of slices by their Service. */
const BY_SERVICE = 'service';

const zoneOf = (node: Node | undefined): string =>
  node?.metadata?.labels?.['topology.kubernetes.io/zone'] ?? '';

/** What the program that writes a node's Service rules or maps has heard from the API server. */
export class WatchedServices {
  readonly services: Informer<Service>;
  readonly slices: Informer<EndpointSlice>;
  readonly node: Informer<Node>;
  readonly #machine: string;
  readonly #models: ProxyModels;
  /** Derived: the last result of `model`; undefined when it must be computed anew. */
  #model: ProxyModel | undefined;

  /** `models` is shared by all nodes of a cluster. */
  constructor(actor: Actor, api: ApiClient, models: ProxyModels) {
    const { machine, program } = actor;
    this.#machine = machine;
    this.#models = models;
    this.services = new Informer<Service>(actor, 'services', api, {
      path: '/api/v1/services',
      shared: `${program}/services`,
      query: { labelSelector: '!service.kubernetes.io/service-proxy-name' },
    });
    this.slices = new Informer<EndpointSlice>(actor, 'slices', api, {
      path: '/apis/discovery.k8s.io/v1/endpointslices',
      shared: `${program}/slices`,
      query: { labelSelector: '!service.kubernetes.io/headless' },
      indexers: { [BY_SERVICE]: (s) => [serviceOfSlice(s)].filter((k) => k !== '') },
    });
    this.node = new Informer<Node>(actor, 'node', api, {
      path: '/api/v1/nodes',
      query: { fieldSelector: `metadata.name=${machine}` },
    });
  }

  /** Whether both Services and EndpointSlices have been listed. Nothing is written before. */
  get isSynced(): boolean {
    return this.services.synced && this.slices.synced;
  }

  get place(): Place {
    return { node: this.#machine, zone: zoneOf(this.node.get(this.#machine)) };
  }

  /** Calls back with the key of a Service of which what `read` returns has changed. */
  onServiceChange(read: (service?: Service) => unknown, changed: (key: string) => void): void {
    const compare = (old: Service | undefined, now: Service | undefined): void => {
      if (read(old) !== read(now)) changed(keyOfObject(old ?? now!));
    };
    this.services.onEvent({
      add: (s) => compare(undefined, s),
      update: compare,
      delete: (s) => compare(s, undefined),
    });
  }

  /** Calls back with the old and the new version of an EndpointSlice. */
  onSliceChange(changed: (old?: EndpointSlice, now?: EndpointSlice) => void): void {
    this.slices.onEvent({
      add: (s) => changed(undefined, s),
      update: changed,
      delete: (s) => changed(s, undefined),
    });
  }

  /** Calls back when the node's zone has changed, which concerns all Services. */
  onZoneChange(changed: () => void): void {
    const compare = (old: Node | undefined, now: Node): void => {
      if (zoneOf(old) === zoneOf(now)) return;
      this.forgetModel();
      changed();
    };
    this.node.onEvent({ add: (n) => compare(undefined, n), update: compare });
  }

  /** Calls back when a first list has arrived. */
  onListed(listed: () => void): void {
    this.services.onSynced(listed);
    this.slices.onSynced(listed);
  }

  /** Returns the model of all Services. `changed` has those that changed since the last call. */
  model(changed: PMap<string, true>): ProxyModel {
    if (!this.#model) {
      const all = this.services.list().map((s) => [keyOfObject(s), this.#view(s)] as const);
      return (this.#model = this.#models.of(new Map(all), this.place));
    }
    const changes = new Map<string, ServiceView | undefined>();
    changed.forEach((_, key) => {
      const s = this.services.get(key);
      changes.set(key, s && this.#view(s));
    });
    if (changes.size > 0) this.#model = this.#models.after(this.#model, changes, this.place);
    return this.#model;
  }

  forgetModel(): void {
    this.#model = undefined;
  }

  /** Returns the ports of one Service now; undefined if it does not exist. */
  portsOf(service: string): readonly ProxiedPort[] | undefined {
    const s = this.services.get(service);
    return s && this.#models.portsOf(this.#view(s), this.place);
  }

  #view(service: Service): ServiceView {
    return { service, slices: this.slices.byIndex(BY_SERVICE, keyOfObject(service)) };
  }
}
