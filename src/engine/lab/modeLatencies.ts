import type { ProxyMode } from '../api/ProxyMode.ts';
import { byMode, isKernelMode } from '../api/ProxyMode.ts';
import type { ProxyConfig } from '../network/rules/model/ProxyConfig.ts';
import type { ProxiedPort } from '../network/rules/model/ProxyTracker.ts';
import { Prng } from '../sim/Prng.ts';
import type { Met } from '../network/latency/firstPacket.ts';
import { fixedUs, rulesUs } from '../network/latency/firstPacket.ts';
import type { LatencyModel, Points } from '../network/latency/LatencyModel.ts';
import { quantile } from '../network/latency/LatencyModel.ts';
import { judgeAtNode } from '../network/netfilter/judgeAtNode.ts';
import { backgroundPorts } from './backgroundPorts.ts';

import type { LabClient } from './labWay.ts';
import { envOf, labWay, packetTo, walked } from './labWay.ts';
import { rulesOfMode } from './rulesOfMode.ts';

/** Number of sampled Services; each represents an equal share of connections. */
const PLACES = 40;
/** Number of samples of the rule-independent cost. */
const PARTS = 50;

/** The Service's position in the rule lists. */
export type Place = 'any' | 'first' | 'last';

/** The rule counts of first packets, by mode; each represents an equal share of connections. */
export type ModeMet = Readonly<Record<ProxyMode, readonly Met[]>>;

function partsOf(n: number): readonly number[] {
  return Array.from({ length: n }, (_, i) => (i + 0.5) / n);
}

/** Returns the Services that connections go to. */
function targets(
  ports: readonly ProxiedPort[],
  place: Place,
  positions: Points,
): readonly ProxiedPort[] {
  if (place === 'first') return [ports[0]!];
  if (place === 'last') return [ports.at(-1)!];
  return partsOf(PLACES).map((u) => {
    const i = Math.round(quantile(positions, u) * (ports.length - 1));
    return ports[i]!;
  });
}

/** Sends first packets to Services at many positions in a list of `n`, and counts their rules. */
export function meetRules(
  config: ProxyConfig,
  client: LabClient,
  n: number,
  { place, positions }: { readonly place: Place; readonly positions: Points },
): ModeMet {
  const ports = backgroundPorts(n);
  const asked = targets(ports, place, positions);
  const prng = new Prng(n);
  return byMode((mode) => {
    const rules = rulesOfMode(mode, { config, ports, served: [...new Set(asked)] });
    return asked.map((p) => ({ ...labWay(rules, client, p, prng), services: n }));
  });
}

/**
 * Counts the rules that a later packet of a connection passes at the client's node. Connection
 * tracking translates it before they are evaluated.
 */
export function establishedRules(
  config: ProxyConfig,
  client: LabClient,
  mode: ProxyMode,
  n: number,
): number {
  const ports = backgroundPorts(n);
  const last = ports.at(-1)!;
  const rules = rulesOfMode(mode, { config, ports, served: [last] });
  const { ip, port } = last.endpoints[0]!;
  const own = isKernelMode(mode)
    ? { dst: ip, dport: port }
    : { dst: client.gateway, dport: 10_000 };
  const packet = { ...packetTo(client, last), ...own, state: 'ESTABLISHED', dnat: true } as const;
  return walked(judgeAtNode(rules.netfilter, packet, envOf(client, new Prng(1))).steps);
}

/** Times of a mode in rising order, µs: each represents an equal share of connections. */
export function spread(
  m: LatencyModel,
  mode: ProxyMode,
  met: readonly Met[],
  fixed: (m: LatencyModel, mode: ProxyMode, u: number) => number = fixedUs,
): readonly number[] {
  const parts = partsOf(PARTS).map((u) => fixed(m, mode, u));
  return met
    .flatMap((x) => {
      const rules = rulesUs(m, mode, x);
      return parts.map((us) => us + rules);
    })
    .sort((x, y) => x - y);
}

/** Returns the value below which a share of values in rising order lies. */
export function valueAtShare(values: readonly number[], share: number): number {
  return values[Math.min(values.length - 1, Math.floor(share * values.length))]!;
}
