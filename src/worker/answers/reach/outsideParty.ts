import type { Direction } from '../../../engine/network/cni/policy/judgePolicies.ts';
import type { PolicyRule } from '../../../engine/network/cni/policy/PolicyTable.ts';
import { inRange } from '../../../engine/network/netfilter/ranges.ts';
import type { Fabric } from '../../../engine/network/path/Fabric.ts';
import type { ReachPort } from '../../../protocol/reach.ts';
import type { End, Party } from './Party.ts';
import { distinct, portKey } from './Party.ts';
import { ipv4Number, ipv4Text } from '../../../engine/go/ip.ts';

/** Addresses for "anywhere else", in case a rule names the range of one. */
const ELSEWHERE = ['192.0.2.1', '198.18.0.1', '100.64.0.1'];

/** Returns an address near the start of a range, and one near its end. */
function samplesOf(cidr: string): readonly string[] {
  const [base = '', bits] = cidr.split('/');
  const size = 2 ** (32 - Number(bits));
  const first = Math.floor(ipv4Number(base) / size) * size;
  if (first < 0) return [];
  return (size > 2 ? [first + 1, first + size - 2] : [first]).map(ipv4Text);
}

function portsOf(rules: readonly PolicyRule[]): readonly ReachPort[] {
  const named = rules
    .filter(({ peers }) => peers?.some((peer) => 'cidr' in peer) ?? true)
    .flatMap((rule) => rule.ports ?? [])
    .flatMap((match): readonly ReachPort[] => {
      const { protocol } = match;
      const isKnown = protocol === 'tcp' || protocol === 'udp';
      return isKnown && 'from' in match ? [{ port: match.from, protocol }] : [];
    });
  return distinct([...named, { port: 0, protocol: 'tcp' }], portKey);
}

/** Returns the outside: an address for each range and a port for each match that some Pods' rules name. */
export function outsideParty(fabric: Fabric, pods: readonly End[], direction: Direction): Party {
  const rules = [...new Set(pods.flatMap((end) => end[direction]))].flatMap((p) => p.rules);
  const blocks = rules
    .flatMap((rule) => rule.peers ?? [])
    .flatMap((peer) => ('cidr' in peer ? [peer.cidr, ...peer.except] : []));
  const ranges = [...new Set(blocks)].filter((cidr) => !cidr.endsWith('/0'));
  const prefix = (cidr: string): number => Number(cidr.split('/')[1] ?? 0);
  const ports = portsOf(rules);
  const ends = [...ranges, ''].flatMap((name): readonly End[] => {
    const ip = (name === '' ? ELSEWHERE : samplesOf(name)).find(
      (sample) =>
        !inRange(fabric.podNetwork, sample) &&
        !fabric.byNodeIP(sample) &&
        !ranges.some((other) => prefix(other) > prefix(name) && inRange(other, sample)),
    );
    const cidr = name || '0.0.0.0/0';
    const { podNetwork } = fabric;
    const hasPods = prefix(cidr) < prefix(podNetwork) && inRange(cidr, samplesOf(podNetwork)[0]!);
    const ipBlock = { cidr, ...(hasPods && { except: [podNetwork] }) };
    return ip === undefined ? [] : [{ name, ip, ipBlock, ports, ingress: [], egress: [] }];
  });
  const role = 'outside';
  const shown = { key: role, role, name: '', namespace: '', labels: [], ports: [] } as const;
  return { shown, ends, sampled: true };
}
