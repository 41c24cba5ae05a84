import type { ProxyMode } from '../../engine/api/ProxyMode.ts';
import type { ModeMet, Place } from '../../engine/lab/modeLatencies.ts';
import { meetRules, valueAtShare, spread } from '../../engine/lab/modeLatencies.ts';
import type { MeasuredRow } from '../../engine/network/latency/figures.ts';
import { fixedUs, listenUs } from '../../engine/network/latency/firstPacket.ts';
import type { LatencyModel } from '../../engine/network/latency/LatencyModel.ts';
import { MEASURED, MEASURED_NFT } from '../../engine/network/latency/measured.ts';
import { LAB_CLIENT, LAB_CONFIG } from './labNode.ts';

const met = new Map<string, ModeMet>();

/** Returns what first packets traverse with `n` Services. The result is cached. */
export function metOf(n: number, place: Place, m: LatencyModel): ModeMet {
  const key = `${n} ${place} ${m.positions.source}`;
  let known = met.get(key);
  if (!known) {
    known = meetRules(LAB_CONFIG, LAB_CLIENT, n, { place, positions: m.positions.value });
    met.set(key, known);
  }
  return known;
}

/** The median that the model has for a cell of our own measurement, µs. */
export function modelled(r: MeasuredRow): number {
  const m = r.mode === 'iptables-nft' ? MEASURED_NFT : MEASURED;
  const mode = r.mode.startsWith('iptables') ? 'iptables' : (r.mode as ProxyMode);
  const all = metOf(r.services, r.place === 'last' ? 'last' : 'any', m)[mode];
  const same = r.place === 'last' ? all.map((x) => ({ ...x, services: 1 })) : all;
  const own = mode === 'userspace' && r.until === 'connect';
  const asked = own ? same.map((x) => ({ ...x, dialRules: 0 })) : same;
  const us = valueAtShare(spread(m, mode, asked, own ? listenUs : fixedUs), 0.5);
  return r.until === 'reply' ? us + m.exchangeUs.value : us;
}
