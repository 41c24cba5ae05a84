import type { Kernel } from '../../network/kernel/Kernel.ts';
import { MEASURED_SYNCS, syncMs } from '../../network/latency/syncCosts.ts';
import { mapsOf } from '../../network/rules/ebpf/mapsOf.ts';
import type { ServiceMaps } from '../../network/rules/ebpf/ServiceMaps.ts';
import type { ProxiedPort } from '../../network/rules/model/ProxyTracker.ts';
import type { HealthPorts } from '../../network/writers/HealthPorts.ts';
import { servicesOfChange } from '../../network/writers/servicePorts.ts';
import type { SyncNote } from '../../network/writers/syncHistory.ts';
import { traceSync, withSync } from '../../network/writers/syncHistory.ts';
import type { WatchedServices } from '../../network/writers/WatchedServices.ts';
import type { Actor, Part } from '../../sim/Actor.ts';
import { PMap } from '../../sim/PMap.ts';
import { sharedResult } from '../../sim/sharedResult.ts';
import type { StepsOf } from '../../sim/Steps.ts';
import { MS } from '../../sim/time.ts';

/** The interval at which batched changes are written. Models: cilium pkg/loadbalancer ReflectorWaitTime */
const BATCH_US = 500 * MS;

/** A batch that is being written. */
interface Batch {
  readonly begunAt: number;
  readonly ports: readonly ProxiedPort[];
  /** Undefined: all Services. */
  readonly changed: readonly string[] | undefined;
}

interface MapWriterOptions {
  readonly watched: WatchedServices;
  readonly kernel: () => Kernel;
  readonly health: HealthPorts;
}

const sharedMapsOf = sharedResult(mapsOf);

declare module '../../sim/Steps.ts' {
  interface Steps extends StepsOf<'mapWriter', MapWriter> {}
}

/**
 * Writes the Services that have changed into the maps of the node's kernel.
 * Models: cilium pkg/loadbalancer/reconciler
 */
export class MapWriter implements Part {
  readonly state = {
    /** `--enable-service-topology` */
    usesTopology: false,
    startedAt: 0,
    /** Services (`namespace/name`) whose entries are due. */
    changed: new PMap<string, true>(),
    /** All of them are due. */
    full: true,
    /** A batch is scheduled, or is being written. */
    busy: false,
    fullSyncs: 0,
    partialSyncs: 0,
    /** The last batches, oldest first, and the maps that the last one replaced. */
    syncs: [] as readonly SyncNote[],
    replaced: undefined as ServiceMaps | undefined,
  };
  readonly handlers = {
    run: () => this.#run(),
    written: (batch: Batch) => this.#written(batch),
  };
  readonly #actor: Actor;
  readonly #o: MapWriterOptions;

  constructor(actor: Actor, options: MapWriterOptions) {
    this.#actor = actor;
    this.#o = options;
    actor.addPart('mapWriter', this);
    const { watched } = options;
    watched.onServiceChange(
      (service) => service?.metadata?.resourceVersion,
      (service) => this.#touch([service]),
    );
    watched.onSliceChange((old, now) => this.#touch(servicesOfChange(old, now)));
    watched.onZoneChange(() => {
      this.state.full ||= this.state.usesTopology;
      this.#schedule();
    });
    watched.onListed(() => this.#schedule());
  }

  onStart(): void {
    const counts = { fullSyncs: 0, partialSyncs: 0, syncs: [], replaced: undefined };
    Object.assign(this.state, { startedAt: this.#actor.now, full: true, busy: false, ...counts });
    this.state.changed.clear();
    this.rebuild();
  }

  rebuild(): void {
    this.#o.watched.forgetModel();
  }

  #touch(services: readonly string[]): void {
    for (const service of services) this.state.changed.set(service, true);
    this.#schedule();
  }

  #schedule(): void {
    const s = this.state;
    if (s.busy || !this.#o.watched.isSynced || (!s.full && s.changed.size === 0)) return;
    s.busy = true;
    const sinceBeat = (this.#actor.now - s.startedAt) % BATCH_US;
    this.#actor.after(BATCH_US - sinceBeat, 'mapWriter.run', undefined);
  }

  #run(): void {
    const s = this.state;
    const { ports, services } = this.#o.watched.model(s.changed);
    const batch = {
      begunAt: this.#actor.now,
      ports,
      changed: s.full ? undefined : s.changed.keys(),
    };
    const ms = syncMs(MEASURED_SYNCS, 'ebpf', batch.changed?.length ?? services.size, {
      full: true,
    });
    s.changed.clear();
    s.full = false;
    this.#actor.after(Math.round(ms * MS), 'mapWriter.written', batch);
  }

  #written({ begunAt, ports, changed }: Batch): void {
    const s = this.state;
    const { watched, health } = this.#o;
    const kernel = this.#o.kernel();
    const { now: at } = this.#actor;
    s.replaced = kernel.ebpf.state.maps;
    const maps = sharedMapsOf(ports, s.replaced, s.usesTopology ? watched.place : undefined);
    kernel.writeMaps(maps);
    health.sync(ports);
    const [before, full] = [s.syncs.at(-1)?.ports ?? [], !changed];
    s.syncs = withSync(s.syncs, {
      mode: 'ebpf',
      before,
      ports,
      changed,
      at,
      us: at - begunAt,
      full,
    });
    if (full) s.fullSyncs++;
    else s.partialSyncs++;
    traceSync(this.#actor, 'ebpf', Object.keys(maps.frontends).length);
    s.busy = false;
    this.#schedule();
  }
}
