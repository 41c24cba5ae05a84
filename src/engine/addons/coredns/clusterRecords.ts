import type { Service } from '../../api/core/service/fields.ts';
import type { Endpoint, EndpointSlice } from '../../api/discovery/endpointslice/fields.ts';
import type { DnsAnswer, DnsQuestion, DnsRecord, DnsType } from '../../network/dns/Dns.ts';
import { withoutDot } from '../../network/dns/Dns.ts';
import { isIPv4 } from '../../go/ip.ts';

/** The Service in front of CoreDNS, without the zone. */
const OWN_SERVICE = 'kube-dns.kube-system.svc';

/** The longest chain of aliases that is followed. */
const ALIASES_MAX = 10;

/** Sources of records; read by key, never scanned. */
export interface DnsSources {
  /** Without the final dot. */
  readonly zone: string;
  readonly ttl: number;
  readonly hasPods: boolean;
  /** The time of the zone's last change, in seconds. */
  readonly serial: number;
  service(namespace: string, name: string): Service | undefined;
  namespace(name: string): boolean;
  slicesOf(namespace: string, service: string): readonly EndpointSlice[];
  /** Returns the Services and slices that have an address. */
  servicesAt(ip: string): readonly Service[];
  slicesAt(ip: string): readonly EndpointSlice[];
}

/** What a name leads to: an address under its own name and with one port, or the name of an alias. */
interface Target {
  readonly name: string;
  readonly ip?: string;
  readonly port?: number | undefined;
}

interface Port {
  readonly name?: string;
  readonly protocol?: string;
  readonly port?: number;
}

const NONE: DnsAnswer = { rcode: 'NXDOMAIN', answers: [] };

const inZone = (name: string, { zone }: DnsSources): boolean =>
  zone === '' || `.${name}`.endsWith(`.${zone}`);
const within = (labels: string, { zone }: DnsSources): string => withoutDot(`${labels}.${zone}`);
const isReady = (e: Endpoint): boolean => e.conditions?.ready !== false;
const labelOf = (e: Endpoint, ip: string): string => e.hostname ?? ip.replaceAll('.', '-');

function record({ ttl }: DnsSources, name: string, type: DnsType, data: string): DnsRecord {
  return { name: `${name}.`, type, ttl, data };
}

/** Returns an answer in which no record is repeated. */
function found(answers: readonly DnsRecord[], additional: readonly DnsRecord[] = []): DnsAnswer {
  const distinct = (all: readonly DnsRecord[]): readonly DnsRecord[] => [
    ...new Map(all.map((r) => [`${r.name} ${r.data}`, r])).values(),
  ];
  const more = additional.length > 0 && { additional: distinct(additional) };
  return { rcode: 'NOERROR', answers: distinct(answers), ...more };
}

/** `before` has the labels before the Service's: none, an endpoint's, or `_port` and `_protocol`. */
function serviceTargets(
  s: Service,
  before: readonly string[],
  from: DnsSources,
): readonly Target[] {
  const { namespace = '', name: service = '' } = s.metadata ?? {};
  const { type, externalName = '', clusterIP = '', ports = [] } = s.spec ?? {};
  if (type === 'ExternalName') {
    const isName = before.length === 0 && !isIPv4(externalName);
    return isName ? [{ name: withoutDot(externalName) }] : [];
  }
  const name = within(`${service}.${namespace}.svc`, from);
  const label = before.length === 1 ? before[0] : undefined;
  const [port, protocol] = before.length === 2 ? before.map((b) => b.replace(/^_/, '')) : [];
  const fits = (p: Port): boolean =>
    (!port || p.name === port) && (!protocol || p.protocol?.toLowerCase() === protocol);
  if (clusterIP !== 'None' && label === undefined)
    return ports.filter(fits).map((p) => ({ name, ip: clusterIP, port: p.port }));
  const slices = from.slicesOf(namespace, service).filter((x) => x.addressType === 'IPv4');
  return slices.flatMap((slice) => {
    const own: readonly Port[] = slice.ports?.length ? slice.ports : [{}];
    return (slice.endpoints ?? [])
      .filter(isReady)
      .flatMap((e) => (e.addresses ?? []).map((ip) => [labelOf(e, ip), ip] as const))
      .filter(([first]) => label === undefined || first === label)
      .flatMap(([first, ip]) =>
        own.filter(fits).map((p) => ({ name: `${first}.${name}`, ip, port: p.port })),
      );
  });
}

/** Returns the targets of a name in the zone: none for one that only has others below it, undefined for an unknown one. */
function targetsOf(name: string, from: DnsSources): readonly Target[] | undefined {
  if (name === within('ns.dns', from)) return targetsOf(within(OWN_SERVICE, from), from);
  const [kind, namespace, first, ...rest] = name
    .split('.')
    .toReversed()
    .slice(from.zone ? from.zone.split('.').length : 0);
  if (kind === undefined) return [];
  if ((kind !== 'svc' && kind !== 'pod') || rest.length > 2) return undefined;
  if (namespace === undefined) return [];
  if (!from.namespace(namespace)) return undefined;
  if (first === undefined) return [];
  if (kind === 'pod') {
    // `pods insecure` answers for any address, whether a Pod has it or not.
    const ip = first.replaceAll('-', '.');
    return from.hasPods && isIPv4(ip) ? [{ name, ip, port: 0 }] : undefined;
  }
  const service = from.service(namespace, first);
  const targets = service ? serviceTargets(service, rest.toReversed(), from) : [];
  return targets.length > 0 ? targets : undefined;
}

/** An alias within the zone is answered only if its chain ends in a record. */
function addressRecords(
  q: DnsQuestion,
  targets: readonly Target[],
  from: DnsSources,
  depth = 0,
): readonly DnsRecord[] {
  return targets.flatMap(({ name, ip }) => {
    if (ip !== undefined) return q.type === 'A' ? [record(from, q.name, 'A', ip)] : [];
    const alias = record(from, q.name, 'CNAME', `${name}.`);
    if (!inZone(name, from)) return [alias];
    const next = depth < ALIASES_MAX ? (targetsOf(name, from) ?? []) : [];
    const further = addressRecords({ name, type: q.type }, next, from, depth + 1);
    return further.length > 0 ? [alias, ...further] : [];
  });
}

function srvAnswer(q: DnsQuestion, targets: readonly Target[], from: DnsSources): DnsAnswer {
  const weight = Math.max(1, Math.floor(100 / targets.length));
  const served = targets.filter((t) => t.port !== undefined);
  return found(
    served.map((t) => record(from, q.name, 'SRV', `0 ${weight} ${t.port} ${t.name}.`)),
    served.map((t) => record(from, t.name, 'A', t.ip!)),
  );
}

/** Returns the names of an address: that of its Service, or else those of all ready endpoints with it. */
function namesAt(ip: string, from: DnsSources): readonly string[] {
  const service = from.servicesAt(ip)[0]?.metadata;
  if (service) return [`${service.name}.${service.namespace}`];
  return from.slicesAt(ip).flatMap(({ metadata, endpoints }) => {
    const owner = metadata?.labels?.['kubernetes.io/service-name'];
    return (endpoints ?? [])
      .filter((e) => owner && isReady(e) && e.addresses?.includes(ip))
      .map((e) => `${labelOf(e, ip)}.${owner}.${metadata?.namespace}`);
  });
}

function reverseAnswer(q: DnsQuestion, from: DnsSources): DnsAnswer | undefined {
  const names = namesAt(q.name.split('.').slice(0, -2).toReversed().join('.'), from);
  if (q.type !== 'PTR' || names.length === 0) return undefined;
  return found(names.map((name) => record(from, q.name, 'PTR', `${within(`${name}.svc`, from)}.`)));
}

/**
 * Returns the answer for a name in the zone or an address; undefined for an unknown address.
 * Models: coredns plugin/kubernetes, kubernetes/dns docs/specification.md 1.1.0
 */
export function clusterAnswer(q: DnsQuestion, from: DnsSources): DnsAnswer | undefined {
  const name = q.name.toLowerCase();
  const { type } = q;
  if (name.endsWith('.arpa')) return reverseAnswer(q, from);
  if (type === 'SOA') return found(name === from.zone ? [zoneRecord(from)] : []);
  if (type === 'TXT' && name === within('dns-version', from))
    return found([{ ...record(from, q.name, type, '"1.1.0"'), ttl: 28_800 }]);
  if (type === 'NS' && name === from.zone) {
    const own = within(OWN_SERVICE, from);
    const addresses = clusterAnswer({ name: own, type: 'A' }, from)?.answers;
    return found([record(from, q.name, type, `${own}.`)], addresses);
  }
  const targets = targetsOf(name, from);
  if (!targets || (type === 'TXT' && targets.length === 0)) return NONE;
  if (type === 'A' || type === 'AAAA') return found(addressRecords(q, targets, from));
  if (type === 'SRV') return srvAnswer(q, targets, from);
  const aliases = type === 'CNAME' ? targets.filter((t) => t.ip === undefined) : [];
  return found(aliases.map((t) => record(from, q.name, type, `${t.name}.`)));
}

/** Returns the zone's SOA, which sets the negative TTL. */
export function zoneRecord(from: DnsSources): DnsRecord {
  const names = `${within('ns.dns', from)}. ${within('hostmaster', from)}.`;
  return record(from, from.zone, 'SOA', `${names} ${from.serial} 7200 1800 86400 ${from.ttl}`);
}
