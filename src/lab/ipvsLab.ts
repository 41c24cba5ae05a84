import type { IpvsData } from '../engine/kubeproxy/rules/ipvs/IpvsKernel.ts';
import { ipvsData, ipvsLookup } from '../engine/kubeproxy/rules/ipvs/IpvsData.ts';
import { serverLines } from '../engine/kubeproxy/rules/ipvs/ipvsText.ts';
import { hostPort } from '../engine/kubeproxy/rules/model/ipFamily.ts';
import { IpvsBalancer } from '../engine/network/netfilter/IpvsBalancer.ts';
import { ipvsNetfilter } from '../engine/network/netfilter/IpvsNetfilter.ts';
import type { HookPacket, Netfilter, RuleHit } from '../engine/network/netfilter/Netfilter.ts';
import type { LabInput, LabRules, LabSaid } from './LabRules.ts';
import { aroundRule, saidOfRule } from './tablesRules.ts';

/** A placeholder packet; rr, the default scheduler, ignores it. */
const ANY: HookPacket = {
  protocol: 'tcp',
  src: '',
  sport: 0,
  dst: '',
  dport: 0,
  inInterface: '',
  mark: 0,
  state: 'NEW',
  dnat: false,
};

/** Returns the kernel after `nth` connections to each virtual server. */
function after(data: IpvsData, nth: number): Netfilter {
  const balancer = new IpvsBalancer();
  for (const [key, server] of Object.entries(data.servers)) {
    const turns = nth % Math.max(1, server.realServers.length);
    for (let i = 0; i < turns; i++) balancer.pick(key, server, ANY);
  }
  return ipvsNetfilter(ipvsLookup(data), 'IPv4', balancer);
}

function saidOfServer(data: IpvsData, hit: RuleHit, to: string): LabSaid {
  const { spec, realServers } = data.servers[hit.chain]!;
  const n = realServers.findIndex((r) => hostPort(r.address, r.port) === to) + 1;
  const params = { scheduler: spec.scheduler, n, of: realServers.length };
  return { id: n === 0 ? 'refused' : 'server', params };
}

/** Virtual servers of the served Services: the others are found by a hash and cost nothing. */
export function ipvsLab({ config, served }: LabInput): LabRules {
  const data = ipvsData(served, config, 'IPv4');
  return {
    mode: 'ipvs',
    netfilter: (nth) => after(data, nth),
    said: (hit, to) =>
      hit.table === 'ipvs' ? saidOfServer(data, hit, to) : saidOfRule(data.tables, hit),
    around: (hit, _, to) => {
      const server = data.servers[hit.chain];
      if (!server) return aroundRule(data.tables, hit);
      // Narrows the columns of `ipvsadm`.
      return serverLines(server).map((text) => ({
        text: text.replace(/(\S) {2,}/g, '$1  '),
        lit: text.includes(`-> ${to} `),
      }));
    },
  };
}
