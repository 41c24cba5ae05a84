import type { HostsPlugin } from '../../api/corefile/Corefile.ts';
import { fullName, zoneOf } from '../../api/corefile/Corefile.ts';
import type { DnsAnswer, DnsQuestion } from '../../network/dns/Dns.ts';
import { reverseName } from '../../network/dns/Dns.ts';
import { configLines } from '../../network/dns/ResolverConfig.ts';

/**
 * Returns the answer of the plugin `hosts`, with the text of its file; undefined passes the query on.
 * Models: coredns plugin/hosts
 */
export function hostsAnswer(
  hosts: HostsPlugin,
  file: string,
  q: DnsQuestion,
): DnsAnswer | undefined {
  const name = fullName(q.name);
  const { type } = q;
  const entries = configLines(`${file}\n${hosts.inline}`)
    .flatMap(([ip = '', ...names]) => names.map((own) => ({ ip, name: fullName(own) })))
    .filter((e) => /^[\d.]+$|:/.test(e.ip) && zoneOf(hosts.zones, e.name));
  const answer = (all: readonly string[]): DnsAnswer => ({
    rcode: 'NOERROR',
    answers: all.map((data) => ({ name, type, ttl: hosts.ttl, data })),
  });
  if (type === 'PTR') {
    const names = entries.filter((e) => hosts.hasReverse && reverseName(e.ip) === name);
    return names.length > 0 ? answer(names.map((e) => e.name)) : undefined;
  }
  if (!zoneOf(hosts.zones, name)) return undefined;
  const addresses = entries.filter((e) => e.name === name).map((e) => e.ip);
  if (addresses.length > 0)
    return answer(addresses.filter((ip) => type === (ip.includes(':') ? 'AAAA' : 'A')));
  return zoneOf(hosts.fallthrough, name) ? undefined : { rcode: 'SERVFAIL', answers: [] };
}
