import type { EndpointSlice } from '../api/discovery/endpointslice/fields.ts';
import type { ModeTraits, ProxyMode } from '../api/ProxyMode.ts';
import { isKernelMode, MODE_TRAITS } from '../api/ProxyMode.ts';
import { LARGE_CLUSTER_ENDPOINTS } from '../network/rules/iptables/largeCluster.ts';
import type { ProxiedPort } from '../network/rules/model/ProxyTracker.ts';
import type { ProxyConfig } from '../network/rules/model/ProxyConfig.ts';
import type { ProxyHealthFacts } from '../network/rules/model/proxyHealth.ts';
import type { Actor, Part } from '../sim/Actor.ts';
import { PMap } from '../sim/PMap.ts';
import type { StepsOf } from '../sim/Steps.ts';
import { MS, SECOND } from '../sim/time.ts';
import type { Tuple } from '../network/kernel/Conntrack.ts';
import type { Kernel } from '../network/kernel/Kernel.ts';
import type { Leftover, NodeRules } from '../network/kernel/NodeRules.ts';
import { leftoverOf, rulesCount } from '../network/kernel/NodeRules.ts';
import { MEASURED_SYNCS, syncMs } from '../network/latency/syncCosts.ts';
import { changedKeys, UNCHANGED, withChanged } from '../network/writers/changedServices.ts';
import { GracefulTermination } from './GracefulTermination.ts';
import { HealthPorts } from '../network/writers/HealthPorts.ts';
import type { ProxyFile } from './ProxyFile.ts';
import type { ProxyModel } from '../network/rules/model/ProxyModel.ts';
import type { WatchedServices } from '../network/writers/WatchedServices.ts';
import type { ProxyConfiguration } from './start/ProxyConfiguration.ts';
import { staleUdp } from './staleUdp.ts';
import type { UserspaceMode } from './UserspaceMode.ts';
import { MODE_RULES } from '../network/kernel/proxyRules/modeRules.ts';
import type { RuleSource } from '../network/kernel/proxyRules/RuleSource.ts';
import {
  portsText,
  serviceNames,
  servicesOfChange,
  servicesOfChanges,
} from '../network/writers/servicePorts.ts';
import {
  endpointCount,
  healthCheckedPorts,
  udpPorts,
} from '../network/kernel/proxyRules/sourceRules.ts';
import type { SyncNote } from '../network/writers/syncHistory.ts';
import { traceSync, withSync } from '../network/writers/syncHistory.ts';
import { NO_USERSPACE } from './ProxyFile.ts';
import { sharedList } from '../network/writers/sharedList.ts';

/** A full sync is due again after this. Models: pkg/proxy/util/iptables FullSyncPeriod */
const FULL_SYNC_US = 3600 * SECOND;

/** It looks for its canary chain this often. Models: pkg/util/iptables Monitor, with the default syncPeriod */
const CANARY_US = 30 * SECOND;

/** Taint with which the cluster autoscaler marks a node for removal. */
const LEAVING_TAINT = 'ToBeDeletedByClusterAutoscaler';

const NO_PORTS: readonly ProxiedPort[] = [];

/** Dependencies of a proxier. */
export interface KubeProxyOptions {
  readonly watched: WatchedServices;
  readonly configuration: ProxyConfiguration;
  /** Returns when the sandbox of its Pod was created. */
  readonly podStartedAt: () => number;
  /** Cores of the machine. */
  readonly cores: number;
  readonly kernel: () => Kernel;
  /** Whether a sync writes a `RuleSource` instead of rules. */
  readonly onDemand: boolean;
  readonly userspace: UserspaceMode;
  /** Records an Event about the node. */
  readonly recordEvent: (type: 'Normal' | 'Warning', reason: string, note: string) => void;
}

declare module '../sim/Steps.ts' {
  interface Steps extends StepsOf<'proxier', KubeProxy> {}
}

/**
 * The proxier of a node in one of the modes: notes which Services changed, and after at least a
 * second writes rules for them into the node's kernel. Nothing happens while nothing changes.
 * Models: pkg/proxy/iptables/proxier.go, pkg/util/runner BoundedFrequencyRunner
 */
export class KubeProxy implements Part {
  readonly state = {
    mode: 'iptables' as ProxyMode,
    /** How the ipvs mode chooses endpoints. */
    scheduler: 'rr',
    /** The content of its configuration file at the last start. */
    file: { mode: 'iptables', scheduler: '' } as ProxyFile,
    /** When a switch last wrote the ConfigMap. An older Pod may still have the old file. */
    switchedAt: 0,
    /** What the previous mode has left in the kernel, after a restart with another file. */
    left: null as Leftover | null,
    /** Services (`namespace/name`) whose rules are due. */
    changed: new PMap<string, true>(),
    /** True when a full sync is due. */
    full: true,
    /** When the last sync ended. */
    endedAt: -SECOND,
    /** When the next run comes; 0: none is due. */
    runAt: 0,
    /** A sync is being written. */
    busy: false,
    /** The sync that is being written is a full one. */
    writesFull: false,
    /** The rules being written, and their ports. */
    rules: null as NodeRules | null,
    ports: null as readonly ProxiedPort[] | null,
    /** The source being written, and the one that the last sync replaced. */
    source: undefined as RuleSource | undefined,
    replacedSource: undefined as RuleSource | undefined,
    /** Services of the running sync; null for all. */
    due: null as readonly string[] | null,
    /** Start time of the running sync. */
    begunAt: 0,
    /** The ports that the kernel's rules are for. */
    inForce: [] as readonly ProxiedPort[],
    fullSyncs: 0,
    partialSyncs: 0,
    /** The last syncs, oldest first, and the rules that the last one replaced. */
    syncs: [] as readonly SyncNote[],
    replaced: null as NodeRules | null,
    /** When the oldest change came that is not in the kernel yet; 0: there is none. */
    pendingSince: 0,
    /** The step `drain` is queued. */
    awaitsDrain: false,
  };
  readonly handlers = {
    run: (at: number) => this.#run(at),
    written: () => this.#written(),
    drain: () => this.#termination.check(),
    hourly: () => this.#hourly(),
    canary: () => this.#scheduleSync(),
  };
  readonly health: HealthPorts;
  readonly #termination: GracefulTermination;
  readonly #actor: Actor;
  readonly #o: KubeProxyOptions;

  constructor(actor: Actor, options: KubeProxyOptions) {
    this.#actor = actor;
    this.#o = options;
    actor.addPart('proxier', this);
    this.health = new HealthPorts(actor, options.kernel, () => this.#healthFacts());
    this.#termination = new GracefulTermination(actor, this.state, options.kernel);
    const { watched } = options;
    watched.onServiceChange(portsText, (service) => this.#touch(service));
    watched.onSliceChange((old, now) => this.#onSlice(old, now));
    watched.slices.onBatch({
      canWait: () => this.#isSyncAhead(),
      handle: (changes) => this.#addChanged(servicesOfChanges(changes)),
    });
    watched.onZoneChange(() => {
      this.state.full = true;
      this.#scheduleSync();
    });
    watched.onListed(() => this.#scheduleSync());
  }

  /** Its configuration, and the facts of its node. */
  get config(): ProxyConfig {
    return this.#o.configuration.config(this.state.scheduler);
  }

  /** Further Services that only its sync times count. */
  get assumedServices(): number {
    return this.#o.configuration.state.read?.assumedServices ?? 0;
  }

  get #traits(): ModeTraits {
    return MODE_TRAITS[this.state.mode];
  }

  onStart(): void {
    const s = this.state;
    const kernel = this.#o.kernel();
    if (!kernel.state.rules) s.left = null;
    this.#readFile();
    s.changed.load(UNCHANGED);
    s.full = true;
    s.endedAt = this.#actor.now - SECOND;
    s.runAt = 0;
    s.pendingSince = 0;
    s.fullSyncs = 0;
    s.partialSyncs = 0;
    s.syncs = [];
    s.replaced = null;
    s.source = s.replacedSource = undefined;
    s.busy = s.awaitsDrain = false;
    s.rules = null;
    s.ports = null;
    this.#o.watched.forgetModel();
    if (kernel.mode === 'userspace') this.#o.userspace.begin(s.left);
    this.#startIpvs();
    this.#o.recordEvent('Normal', 'Starting', '');
    this.#setConntrackMax();
    this.#actor.after(FULL_SYNC_US, 'proxier.hourly', undefined);
  }

  rebuild(): void {
    this.#o.watched.forgetModel();
  }

  /** Mode and scheduler that a command chose hold until the file names another one. */
  #readFile(): void {
    const s = this.state;
    const file = this.#o.configuration.state.read?.file;
    if (!file || this.#o.podStartedAt() < s.switchedAt) return;
    if (MODE_TRAITS[file.mode].relays && this.#o.onDemand)
      this.#o.recordEvent('Warning', 'NotModelled', NO_USERSPACE);
    else if (file.mode !== s.file.mode && file.mode !== s.mode) {
      const kernel = this.#o.kernel();
      // Models: cmd/kube-proxy/app/server_linux.go platformCleanup
      if (kernel.mode && MODE_TRAITS[kernel.mode].tables !== MODE_TRAITS[file.mode].tables)
        kernel.deleteRules();
      s.left = leftoverOf(kernel.state.rules);
      s.mode = file.mode;
    }
    if (file.scheduler !== s.file.scheduler) s.scheduler = file.scheduler || 'rr';
    s.file = file;
  }

  #healthFacts(): ProxyHealthFacts {
    const { fullSyncs, endedAt, pendingSince } = this.state;
    const node = this.#o.watched.node.get(this.#actor.machine);
    const leaving = node?.spec?.taints?.some((t) => t.key === LEAVING_TAINT) ?? false;
    const nodeEligible =
      node !== undefined && node.metadata?.deletionTimestamp === undefined && !leaving;
    const updatedAt = fullSyncs === 0 ? 0 : endedAt;
    return { now: this.#actor.now, updatedAt, pendingSince, nodeEligible };
  }

  #setConntrackMax(): void {
    const kernel = this.#o.kernel();
    kernel.touched();
    kernel.state.conntrackMax =
      this.#o.configuration.conntrackMax(this.#o.cores) || kernel.state.conntrackMax;
  }

  #onSlice(old: EndpointSlice | undefined, now: EndpointSlice | undefined): void {
    for (const service of servicesOfChange(old, now)) {
      if (this.#traits.relays) this.#balance(service);
      else this.#touch(service);
    }
  }

  /** The userspace mode writes no rules for endpoints: its balancer gets them at once. */
  #balance(service: string): void {
    const { watched, userspace } = this.#o;
    // No sync is due for this change, so the next one would not add it to the model.
    watched.forgetModel();
    const ports = watched.portsOf(service);
    if (ports) userspace.setEndpoints(ports);
  }

  #touch(service: string): void {
    this.#addChanged([service]);
    this.#scheduleSync();
  }

  #addChanged(services: readonly string[]): void {
    const { changed } = this.state;
    changed.load(withChanged(changed.snap(), ...services));
  }

  /** Whether a further change would only add its Service to those of the next sync. */
  #isSyncAhead(): boolean {
    const { pendingSince, busy, runAt } = this.state;
    return !this.#traits.relays && pendingSince !== 0 && (busy || runAt > 0);
  }

  /** Switches mode or scheduler. The old rules work until a full sync replaces all of them. */
  setMode(mode: ProxyMode, scheduler = this.state.scheduler): void {
    const s = this.state;
    const isNew = mode !== s.mode;
    if (!isNew && scheduler === s.scheduler && !s.left) return;
    if (s.left) this.#o.userspace.dropLeftovers();
    Object.assign(s, { mode, scheduler, left: null, full: true });
    this.#o.watched.forgetModel();
    if (!this.#actor.up) return;
    if (isNew) this.#startIpvs();
    this.#scheduleSync();
  }

  /** Switches to the file that a command has written. A later edit of it takes effect as usual. */
  takeFile(file: ProxyFile): void {
    this.setMode(file.mode, file.scheduler || 'rr');
    this.state.file = file;
    this.state.switchedAt = this.#actor.now;
  }

  /** Models: cmd/kube-proxy/app/server_linux.go createProxier, pkg/proxy/ipvs/proxier.go NewProxier */
  #startIpvs(): void {
    if (this.state.mode !== 'ipvs') return;
    const timeouts = this.#o.configuration.state.read?.ipvsTimeouts;
    if (timeouts) this.#o.kernel().setIpvsTimeouts(timeouts);
    const text = 'The ipvs proxier is now deprecated and may be removed in a future release.';
    this.#o.recordEvent('Warning', 'IPVSDeprecation', `${text} Please use 'nftables' instead.`);
  }

  /**
   * Returns a lookup from address to Service port name ('' for none), from this proxier's cache.
   */
  serviceNames(): (t: Tuple) => string {
    return serviceNames(this.#o.watched.services.list());
  }

  /** Schedules a full sync, at the latest for the next check of the canary chain. */
  onRulesCleared(): void {
    const actor = this.#actor;
    actor.sim.changes(actor);
    this.state.full = true;
    const sinceLook = (actor.now - this.#o.podStartedAt()) % CANARY_US;
    actor.after(CANARY_US - sinceLook, 'proxier.canary', undefined);
  }

  #hourly(): void {
    this.#actor.after(FULL_SYNC_US, 'proxier.hourly', undefined);
    if (this.state.mode !== 'iptables' || this.#endpointCount() <= LARGE_CLUSTER_ENDPOINTS)
      this.state.full = true;
    this.#scheduleSync();
  }

  /** Counts the endpoints of all Service ports in the kernel's rules. */
  #endpointCount(): number {
    const { source } = this.#o.kernel().state;
    if (source) return endpointCount(source);
    return this.state.inForce.reduce((sum, port) => sum + port.endpoints.length, 0);
  }

  /** Schedules a run: at once, or when a second has passed since the last. */
  #scheduleSync(): void {
    const s = this.state;
    if (s.pendingSince === 0) s.pendingSince = this.#actor.now;
    if (s.busy || s.runAt > 0 || !this.#o.watched.isSynced) return;
    s.runAt = Math.max(this.#actor.now, s.endedAt + this.#o.configuration.minSyncUs(s.mode));
    this.#actor.at(s.runAt, 'proxier.run', s.runAt);
  }

  #run(at: number): void {
    const s = this.state;
    if (s.runAt !== at || s.busy) return;
    s.runAt = 0;
    s.busy = true;
    s.writesFull = s.full || !this.#traits.hasPartialSyncs;
    const { services, runs } = this.#o.onDemand ? this.#prepareSource() : this.#prepareRules();
    s.begunAt = this.#actor.now;
    s.due = s.full ? null : changedKeys(s.changed.snap());
    s.changed.load(UNCHANGED);
    s.full = false;
    // ipvs recomputes everything each time, but writes only the differences to the kernel.
    const anew = this.#traits.hasVirtualServers ? this.#o.kernel().mode !== s.mode : s.writesFull;
    const size = services + this.assumedServices;
    const ms = syncMs(MEASURED_SYNCS, s.mode, size, { full: anew, runs });
    this.#actor.after(Math.round(ms * MS), 'proxier.written', undefined);
  }

  #prepareRules() {
    const model = this.#o.watched.model(this.state.changed);
    const { rules, runs } = this.#rulesOf(model);
    this.state.rules = rules;
    this.state.ports = model.ports;
    return { services: model.services.size, runs };
  }

  #prepareSource() {
    const mode = this.state.mode as RuleSource['mode'];
    const services = sharedList(this.#o.watched.services);
    const slices = sharedList(this.#o.watched.slices);
    this.state.source = {
      mode,
      config: this.config,
      zone: this.#o.watched.place.zone,
      services,
      slices,
    };
    return { services: services.length, runs: 1 };
  }

  /** Completes a first, full sync at once, after the caches of a preset were filled directly. */
  adoptCaches(): void {
    const s = this.state;
    const ms = syncMs(MEASURED_SYNCS, s.mode, this.#prepareSource().services, {
      full: true,
      runs: 1,
    });
    Object.assign(s, { syncs: [], due: null, writesFull: true, fullSyncs: 0, partialSyncs: 0 });
    s.begunAt = this.#actor.now - Math.round(ms * MS);
    this.#written();
    s.replacedSource = undefined;
  }

  /** Returns the mode's rules for the model, and the number of runs of its tool. */
  #rulesOf(model: ProxyModel): { readonly rules: NodeRules; readonly runs: number } {
    const { mode, left, full, changed } = this.state;
    if (isKernelMode(mode)) return { rules: MODE_RULES[mode](model, this.config, left), runs: 1 };
    if (this.#o.kernel().mode !== mode) this.#o.userspace.begin(left);
    const due = new Set([...(full ? model.services.keys() : []), ...changed.keys()]);
    const changes = new Map([...due].map((s) => [s, model.services.get(s)?.ports ?? []]));
    return this.#o.userspace.sync(changes, left);
  }

  /** Installs the rules in the kernel, all at once, because `iptables-restore` is atomic. */
  #written(): void {
    const s = this.state;
    const { onReason } = this.#actor.sim.trace;
    const periodUs = onReason ? this.#o.configuration.minSyncUs(s.mode) : 0;
    if (periodUs > 0 && s.begunAt === s.endedAt + periodUs)
      onReason?.({ is: 'lateSync', object: this.#actor.machine, periodUs });
    s.busy = false;
    s.endedAt = this.#actor.now;
    s.pendingSince = 0;
    if (s.writesFull) s.fullSyncs++;
    else s.partialSyncs++;
    const kernel = this.#o.kernel();
    if (s.rules && s.ports) {
      this.#addSync(s.rules.mode, s.ports);
      s.inForce = s.ports;
      s.replaced = kernel.state.rules;
      const { relays } = MODE_TRAITS[s.rules.mode];
      if (kernel.mode === 'userspace' && !relays) this.#o.userspace.end();
      kernel.write(this.#termination.keepDraining(s.rules));
      // Flows of the userspace mode end at kube-proxy itself.
      if (!relays) staleUdp(kernel, s.ports, this.#actor.now);
      // The userspace mode had no health checks of Services.
      this.health.sync(relays ? [] : s.ports);
      traceSync(this.#actor, s.rules.mode, rulesCount(s.rules));
    } else if (s.source) this.#writeSource(s.source, kernel);
    s.rules = null;
    s.ports = null;
    if (s.full || s.changed.size > 0) this.#scheduleSync();
  }

  #writeSource(source: RuleSource, kernel: Kernel): void {
    const s = this.state;
    const services = source.services.length;
    this.#addSync(source.mode, NO_PORTS, services);
    s.source = undefined;
    s.replacedSource = kernel.state.source;
    kernel.writeSource(source);
    if (kernel.conntrack.size > 0) staleUdp(kernel, udpPorts(source), this.#actor.now);
    this.health.sync(healthCheckedPorts(source));
    traceSync(this.#actor, source.mode, services);
  }

  #addSync(mode: ProxyMode, ports: readonly ProxiedPort[], services?: number): void {
    const s = this.state;
    const { endedAt: at, writesFull: full } = s;
    const before = this.#o.kernel().state.rules?.mode === mode ? s.inForce : NO_PORTS;
    const changed = s.due ?? undefined;
    s.syncs = withSync(s.syncs, {
      mode,
      before,
      ports,
      changed,
      at,
      us: at - s.begunAt,
      full,
      services,
    });
  }
}
