import type { ProxyConfig } from '../engine/kubeproxy/rules/model/ProxyConfig.ts';
import type { ProxiedPort } from '../engine/kubeproxy/rules/model/ProxyTracker.ts';
import { Prng } from '../engine/sim/Prng.ts';
import type { Figure } from '../engine/network/latency/figures.ts';
import { measuredFigures, publishedFigures } from '../engine/network/latency/figures.ts';
import type { AnyMode } from '../engine/network/latency/firstPacket.ts';
import { establishedUs } from '../engine/network/latency/firstPacket.ts';
import type { Constant, LatencyModel } from '../engine/network/latency/LatencyModel.ts';
import { quantile } from '../engine/network/latency/LatencyModel.ts';
import { MEASURED, MEASURED_NFT } from '../engine/network/latency/measured.ts';
import { PUBLISHED } from '../engine/network/latency/published.ts';
import { SYNC_MODELS } from '../engine/network/latency/syncModels.ts';
import { backgroundPorts } from './backgroundPorts.ts';
import type { LabHop } from './labHops.ts';
import { labHops } from './labHops.ts';
import type { LabRules } from './LabRules.ts';
import type { LabClient, LabTarget } from './labWay.ts';
import { labWay } from './labWay.ts';
import type { ModeMet, Place } from './modeLatencies.ts';
import { meetRules, shareOf, spread } from './modeLatencies.ts';
import { rulesOfMode } from './rulesOfMode.ts';

/** The modes in the order of their introduction in Kubernetes. */
const LAB_MODES: readonly AnyMode[] = ['userspace', 'iptables', 'ipvs', 'nftables'];

const MODELS: Readonly<Record<LatencyModel['id'], LatencyModel>> = {
  published: PUBLISHED,
  measured: MEASURED,
  measuredNft: MEASURED_NFT,
};

/** Number of quantiles that describe a distribution. */
const SHARES = 60;

/** The conditions under which modes are compared. */
export interface LabSetting {
  /** Services beside those of the cluster. */
  readonly services: number;
  readonly place: Place;
  readonly model: LatencyModel['id'];
}

/** A request of a Pod of the running cluster, as its node would handle it in each mode. */
export interface LabRequest extends LabSetting {
  readonly config: ProxyConfig;
  readonly client: LabClient;
  /** Service ports of the cluster, and the requested one. */
  readonly own: readonly ProxiedPort[];
  readonly asked: ProxiedPort;
  /** The requested address; the cluster IP when undefined. */
  readonly by?: LabTarget | undefined;
  /** Changes when `own` does. */
  readonly version: string;
  /** The request's sequence number; determines random draws and round-robin turns. */
  readonly nth: number;
}

/** The path of one request in one mode. */
export interface ModeWay {
  readonly mode: AnyMode;
  /** `IP:port` of the responding endpoint; '' for none. */
  readonly endpoint: string;
  readonly hops: readonly LabHop[];
}

/** How long first packets take in one mode, µs. */
export interface ModeLatency {
  readonly mode: AnyMode;
  readonly basis: Constant<unknown>['basis'];
  readonly p50: number;
  readonly p90: number;
  readonly p99: number;
  /** Quantiles at equal distances, from the fastest to the slowest. */
  readonly quantiles: readonly number[];
  /** Published or measured values for exactly this case. */
  readonly figures: readonly Figure[];
  /** Latency on an established connection: p50, p90, p99. */
  readonly established: readonly [number, number, number];
}

/** Returns whether a mode's figures are measured, published or assumed. */
function basisOf(m: LatencyModel, mode: AnyMode): Constant<unknown>['basis'] {
  return mode === 'userspace' ? m.proxy.reachUs.basis : m.setupUs[mode].basis;
}

/** Returns kube-proxy's list of Services, with the requested one at position `at`. */
function listOf(r: LabRequest, at: number): readonly ProxiedPort[] {
  const background = backgroundPorts(r.services);
  const others = r.own.filter((p) => p !== r.asked);
  const late = at > r.services / 2;
  return [
    ...background.slice(0, at),
    ...(late ? others : []),
    r.asked,
    ...(late ? [] : others),
    ...background.slice(at),
  ];
}

/**
 * Compares the four modes of kube-proxy for any number of Services, by generating and evaluating
 * their rules. Caches results between queries; none of it is simulation state.
 */
export class ModeLab {
  readonly #met = new Map<string, ModeMet>();
  #rules: { readonly key: string; readonly modes: readonly LabRules[] } | undefined;

  /** Returns the path of one request in each mode. */
  ways(r: LabRequest): readonly ModeWay[] {
    const model = MODELS[r.model];
    const prng = new Prng(r.nth + 1);
    const u = prng.int(1000) / 1000;
    const { clusterIP, port } = r.asked.port;
    const by = r.by ?? { ip: clusterIP, port };
    return this.#rulesFor(r, model).map((rules) => {
      const way = labWay(rules, r.client, r.asked, { prng, nth: r.nth, to: by });
      const to = { ...by, services: r.services };
      const hops = labHops(model, rules, way, { c: r.client, to, u });
      return { mode: rules.mode, endpoint: way.endpoint, hops };
    });
  }

  /** Returns how long first packets take in each mode. */
  latencies(s: LabSetting, config: ProxyConfig, client: LabClient): readonly ModeLatency[] {
    const m = MODELS[s.model];
    const key = `${s.services} ${s.place} ${m.positions.source}`;
    let met = this.#met.get(key);
    if (!met) {
      met = meetRules(config, client, s.services, { place: s.place, positions: m.positions.value });
      this.#met.set(key, met);
    }
    return LAB_MODES.map((mode) => {
      const values = spread(m, mode, met[mode]);
      const quantiles = Array.from({ length: SHARES }, (_, i) =>
        shareOf(values, (i + 0.5) / SHARES),
      );
      const [p50, p90, p99] = [0.5, 0.9, 0.99].map((x) => shareOf(values, x)) as [
        number,
        number,
        number,
      ];
      const figures =
        s.place !== 'any'
          ? []
          : m.id === 'published'
            ? publishedFigures(mode, s.services)
            : measuredFigures(m, mode, s.services);
      const established = [0.5, 0.9, 0.99].map((x) => establishedUs(m, mode, x)) as [
        number,
        number,
        number,
      ];
      return { mode, basis: basisOf(m, mode), p50, p90, p99, quantiles, figures, established };
    });
  }

  #rulesFor(r: LabRequest, m: LatencyModel): readonly LabRules[] {
    const { service, portName } = r.asked.port;
    const { nodeName, ipvsScheduler } = r.config;
    const node = `${nodeName} ${ipvsScheduler}`;
    const key = `${node} ${r.version} ${service} ${portName} ${r.services} ${r.place}`;
    if (this.#rules?.key === key) return this.#rules.modes;
    // Drawn once: upstream it changes with each full sync.
    const share = new Prng(r.services).int(1000) / 1000;
    const at = { first: 0, last: 1, any: quantile(m.positions.value, share) }[r.place];
    const ports = listOf(r, Math.round(at * r.services));
    const input = { config: r.config, ports, served: [r.asked] };
    const modes = LAB_MODES.map((mode) => rulesOfMode(mode, input));
    this.#rules = { key, modes };
    return modes;
  }
}

/** A constant of the model with its name, for the list of sources. */
export interface LabSource {
  /** `base`, `setup.ipvs` … */
  readonly name: string;
  readonly basis: Constant<unknown>['basis'];
  readonly source: string;
  readonly value: Constant<unknown>['value'];
}

/** The userspace mode has one constant: every sync uses the same run of `iptables`. */
function syncConstants(id: LatencyModel['id']): Readonly<Record<string, Constant<unknown>>> {
  const { iptables, ipvs, nftables, userspace } = SYNC_MODELS[id];
  return {
    'sync.iptables.full': iptables.full,
    'sync.iptables.partial': iptables.partial,
    'sync.ipvs.full': ipvs.full,
    'sync.ipvs.partial': ipvs.partial,
    'sync.nftables.full': nftables.full,
    'sync.nftables.partial': nftables.partial,
    'sync.userspace': userspace.full,
  };
}

/** Returns all constants of a model. */
export function labSources(id: LatencyModel['id']): readonly LabSource[] {
  const m = MODELS[id];
  const all: Readonly<Record<string, Constant<unknown>>> = {
    base: m.base,
    'setup.iptables': m.setupUs.iptables,
    'setup.ipvs': m.setupUs.ipvs,
    'setup.nftables': m.setupUs.nftables,
    walk: m.walkUs,
    reach: m.proxy.reachUs,
    'proxy.walk': m.proxy.walkUs,
    otherService: m.proxy.otherServiceUs,
    established: m.establishedUs,
    'proxy.established': m.proxy.establishedUs,
    positions: m.positions,
    ...syncConstants(id),
  };
  return Object.entries(all).map(([name, { basis, source, value }]) => ({
    name,
    basis,
    source,
    value,
  }));
}
