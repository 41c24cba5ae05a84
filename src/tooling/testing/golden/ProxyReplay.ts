import type { Service } from '../../../engine/api/core/service/fields.ts';
import type { EndpointSlice } from '../../../engine/api/discovery/endpointslice/fields.ts';
import type { ProxyMode } from '../../../engine/api/ProxyMode.ts';
import type { Netfilter } from '../../../engine/network/netfilter/Netfilter.ts';
import type { IPFamily } from '../../../engine/network/rules/model/ipFamily.ts';
import type { ProxyConfig } from '../../../engine/network/rules/model/ProxyConfig.ts';
import type { ProxiedPort } from '../../../engine/network/rules/model/ProxyTracker.ts';
import { ProxyTracker } from '../../../engine/network/rules/model/ProxyTracker.ts';
import type { HealthAnswer } from '../../../engine/network/rules/model/serviceHealth.ts';
import { ReplayIpvs } from './proxyIpvs.ts';
import { ReplayIptables } from './proxyIptables.ts';
import { ReplayNftables } from './proxyNftables.ts';

/** A recorded response; status 0 means that nothing was listening. */
export type RecordedAnswer = HealthAnswer | { readonly port: number; readonly status: 0 };

/** The modes that were recorded. */
export const MODES = ['iptables', 'nftables', 'ipvs'] as const satisfies readonly ProxyMode[];
export type RecordedMode = (typeof MODES)[number];

interface Change {
  readonly op: 'apply' | 'delete' | 'failNextSync' | 'forceFullSync';
  readonly object?: { readonly kind?: string };
}

type ModeState = Readonly<Partial<Record<IPFamily, Record<string, unknown>>>>;

/** What happened before one sync, and what each mode had programmed after it. */
export interface ProxyStep extends Readonly<Partial<Record<RecordedMode, ModeState>>> {
  readonly changes: readonly Change[];
  readonly healthCheckNodePorts?: readonly RecordedAnswer[];
}

/** One recorded case. */
export interface ProxyCase {
  readonly modes?: readonly RecordedMode[];
  readonly config: ProxyConfig & {
    readonly ipFamilies: readonly IPFamily[];
    readonly nodeLabels?: Readonly<Record<string, string>>;
    readonly record?: string;
  };
  readonly steps: readonly ProxyStep[];
}

/** Returns the modes that a case is recorded in. */
export const modesOf = (c: ProxyCase): readonly RecordedMode[] => c.modes ?? MODES;

/** The label with a node's zone. */
export const ZONE = 'topology.kubernetes.io/zone';

/** Hands a recorded change to a tracker. */
export function applyChange(t: ProxyTracker, c: Change): void {
  const { object } = c;
  const apply = c.op === 'apply';
  if (object?.kind === 'Service') {
    const s = object as Service;
    if (apply) t.setService(s);
    else t.deleteService(s);
  } else if (object?.kind === 'EndpointSlice') {
    const s = object as EndpointSlice;
    if (apply) t.setSlice(s);
    else t.deleteSlice(s);
  } else if (object?.kind === 'Node') {
    t.setZone((object as Service).metadata?.labels?.[ZONE] ?? '');
  }
}

/** One proxier of a mode and family. */
interface Replay {
  /** What its kernel does to packets now. */
  readonly netfilter?: Netfilter;
  sync(t: ProxyTracker, fails: boolean, forced: boolean): Record<string, unknown>;
}

function makeReplay(mode: RecordedMode, config: ProxyConfig, family: IPFamily): Replay {
  if (mode === 'iptables') return new ReplayIptables(config, family);
  if (mode === 'nftables') return new ReplayNftables(config, family);
  return new ReplayIpvs(config, family);
}

/** The proxier of one mode and family, driven step by step as the recorder drove it. */
export class ProxyReplay {
  readonly replay: Replay;
  readonly #tracker: ProxyTracker;
  /** Ports as of the last sync that the kernel took. */
  served: readonly ProxiedPort[] = [];

  constructor(c: ProxyCase, mode: RecordedMode, family: IPFamily) {
    this.#tracker = new ProxyTracker(family, c.config.nodeName);
    this.#tracker.setZone(c.config.nodeLabels?.[ZONE] ?? '');
    this.replay = makeReplay(mode, c.config, family);
  }

  /** Applies a step's changes and syncs once. Returns the state in the recording's format. */
  step(s: ProxyStep): Record<string, unknown> {
    for (const change of s.changes) applyChange(this.#tracker, change);
    const fails = s.changes.some((x) => x.op === 'failNextSync');
    const forced = s.changes.some((x) => x.op === 'forceFullSync');
    if (!fails) this.served = this.#tracker.ports();
    return this.replay.sync(this.#tracker, fails, forced);
  }

  /** Health check node ports of all Services, sorted. */
  healthPorts(): readonly number[] {
    const ports: number[] = [];
    this.#tracker.state.services.forEach(
      ({ spec }) => void ports.push(spec?.healthCheckNodePort ?? 0),
    );
    return ports.filter((p) => p !== 0).sort((x, y) => x - y);
  }
}
