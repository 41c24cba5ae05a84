import type { IpsetName } from '../../../engine/network/rules/ipvs/ipsets.ts';
import type {
  IpvsData,
  RealServer,
  VirtualServer,
} from '../../../engine/network/rules/ipvs/IpvsKernel.ts';
import { entryKey, virtualServerKey } from '../../../engine/network/rules/ipvs/IpvsKernel.ts';

function hostAndPort(text: string): readonly [address: string, port: number] {
  const at = text.lastIndexOf(':');
  return [text.slice(0, at), Number(text.slice(at + 1))];
}

function serverOf(line: string): VirtualServer['spec'] {
  const [protocol = '', at = '', scheduler = '', ...flags] = line.split(/ +/);
  const [address, port] = hostAndPort(at);
  const persistent = flags.indexOf('persistent');
  return {
    protocol: protocol as VirtualServer['spec']['protocol'],
    address,
    port,
    scheduler,
    sourceHash: flags.includes('(mh-port)'),
    persistent: persistent >= 0,
    timeout: persistent >= 0 ? Number(flags[persistent + 1]) : 0,
  };
}

function parseServers(text: string): IpvsData['servers'] {
  const servers: Record<string, VirtualServer> = {};
  let spec: VirtualServer['spec'] | undefined;
  let realServers: RealServer[] = [];
  for (const line of text.split('\n').slice(3)) {
    if (line.startsWith('  -> ')) {
      const [, at = '', , weight = ''] = line.trim().split(/ +/);
      const [address, port] = hostAndPort(at);
      realServers.push({ address, port, weight: Number(weight) });
    } else if (line !== '') {
      spec = serverOf(line);
      realServers = [];
      servers[virtualServerKey(spec)] = { spec, realServers };
    }
  }
  return servers;
}

/** Reads what `ipvsadm -Ln` and `ipset list` printed; the rules of iptables are read elsewhere. */
export function parseIpvs(ipvsadm: string, ipset: string): Omit<IpvsData, 'tables'> {
  const entries: Partial<Record<IpsetName, Record<string, true>>> = {};
  const nets: Record<string, string[]> = {};
  for (const block of ipset.split('\n\n')) {
    const [name = '', , , ...members] = block.trim().split('\n');
    const set = name.replace('Name: ', '') as IpsetName;
    for (const m of members) {
      (entries[set] ??= {})[m] = true;
      if (set !== 'KUBE-LOAD-BALANCER-SOURCE-CIDR') continue;
      const at = m.lastIndexOf(',');
      (nets[entryKey(set, m.slice(0, at))] ??= []).push(m.slice(at + 1));
    }
  }
  const addresses = entries['KUBE-IPVS-IPS'] ?? {};
  return { servers: parseServers(ipvsadm), entries, nets, addresses };
}
