import { traitsOf } from '../../../../engine/api/Dataplane.ts';
import { rulesUs } from '../../../../engine/network/latency/firstPacket.ts';
import { MEASURED } from '../../../../engine/network/latency/measured.ts';
import type { ResponseTime } from '../../../../engine/network/latency/responseTime.ts';
import {
  growingRules,
  openResponseTime,
  OTHER_NODE_US,
  responseTime,
} from '../../../../engine/network/latency/responseTime.ts';
import type { PathSetting, RequestPath } from '../../../../protocol/requestPath.ts';
import { positionOf } from './assumed.ts';
import { showsLater } from './steps.ts';

/** Returns whether a backend is on another node than the one whose rules apply. */
export function isRemote({ backends, node }: PathSetting, backend: number): boolean {
  return (backends[backend]?.node.name ?? node.name) !== node.name;
}

/** Returns what a Pod on another node adds. A later packet needs no handshake, so it pays half. */
export function hopUs(later: boolean): number {
  return later ? OTHER_NODE_US / 2 : OTHER_NODE_US;
}

/** Returns the median time of a call, without the hop between nodes. */
export function settingTime(setting: PathSetting, services: number): ResponseTime {
  // A packet to a Pod's own address is not redirected, so it only passes the list.
  const isDirect = setting.service.by === 'Headless' && traitsOf(setting.mode).relays;
  const mode = isDirect ? 'iptables' : setting.mode;
  const { network, proxy } = responseTime(MEASURED, mode, services);
  const met = growingRules(mode, services, positionOf(setting));
  const rules = mode === 'ebpf' ? 0 : rulesUs(MEASURED, mode, met);
  return { network, proxy, rules, total: network + proxy + rules };
}

/** Returns a request's time, with the time that kube-proxy lost on Pods that failed; or its later packet's. */
export function requestTime(request: RequestPath, services: number, later: boolean): ResponseTime {
  const { setting, dials, retriedUs } = request;
  if (showsLater(request, later)) return openResponseTime(MEASURED, setting.mode);
  const time = settingTime(setting, services);
  const refusals = dials.filter((a) => a.end === 'refused' && isRemote(setting, a.backend));
  const lost = Math.max(0, retriedUs - (refusals.length * OTHER_NODE_US) / 2);
  return { ...time, proxy: time.proxy + lost, total: time.total + lost };
}
