import type { Allocation, AllocationPool } from '../../meta/Allocation.ts';
import type { FieldError } from '../../meta/FieldError.ts';
import { invalid } from '../../meta/FieldError.ts';
import type { Service, ServicePort, ServiceSpec } from './fields.ts';
import { normalizeClusterIPs, patchAllocatedValues } from './prepare.ts';
import { isInRange, SERVICE_CIDR, serviceRange } from './serviceRange.ts';
import { hasNodePorts, isHeadless, needsHealthCheck, nodePortsOf, sameList } from './traits.ts';
import { checkClusterIPs } from './validateAddresses.ts';
import { familyOf, ipv4Text } from '../../../go/ip.ts';

/** Dry runs get ports above this number, which are never allocated. */
const DUMMY_PORT = 32_768;

const IP_TAKEN = 'provided IP is already allocated';
const IP_RANGE = 'the provided network does not match the current range';
const PORT_TAKEN = 'provided port is already allocated';
const PORT_RANGE = 'provided port is not in the valid range. The range of valid ports is';

type Tried = { readonly spec: ServiceSpec } | Exclude<Allocation<Service>, { object: Service }>;

/** Returns the Services whose values are taken: for a new one also an older one of its name. */
function others(old: Service | undefined, pool: AllocationPool): readonly Service[] {
  const all = pool.objects() as readonly Service[];
  return old ? all.filter((s) => s.metadata?.uid !== old.metadata?.uid) : all;
}

/** A free number of a range, the upper part first; undefined when all are taken. */
function free(
  range: { readonly first: number; readonly dynamic: number; readonly last: number },
  taken: (n: number) => boolean,
  random: (below: number) => number,
): number | undefined {
  const search = (from: number, to: number): number | undefined => {
    const count = to - from + 1;
    const start = count > 0 ? random(count) : 0;
    for (let i = 0; i < count; i++) {
      const n = from + ((start + i) % count);
      if (!taken(n)) return n;
    }
    return undefined;
  };
  return search(range.dynamic, range.last) ?? search(range.first, range.dynamic - 1);
}

function policyOf(s: ServiceSpec, was: ServiceSpec | undefined): ServiceSpec['ipFamilyPolicy'] {
  if (s.ipFamilyPolicy !== undefined) return s.ipFamilyPolicy;
  if (was?.ipFamilyPolicy !== undefined) return was.ipFamilyPolicy;
  const selects = Object.keys(s.selector ?? {}).length > 0;
  return s.clusterIP === 'None' && !selects ? 'RequireDualStack' : 'SingleStack';
}

/** Checks that a single-stack Service has one address of one family. */
function checkPolicy(s: ServiceSpec, was: ServiceSpec | undefined, out: FieldError[]): ServiceSpec {
  const at = 'spec.ipFamilyPolicy';
  const single = s.ipFamilyPolicy === 'SingleStack';
  let next = s;
  if (was && single) {
    const [ips, families] = [s.clusterIPs ?? [], s.ipFamilies ?? []];
    if (ips.length > 1 && sameList(ips, was.clusterIPs)) {
      next = { ...next, clusterIPs: ips.slice(0, 1) };
    }
    if (families.length > 1 && sameList(families, was.ipFamilies)) {
      next = { ...next, ipFamilies: families.slice(0, 1) };
    }
  } else if (was) {
    const reduced = (k: 'clusterIPs' | 'ipFamilies'): boolean =>
      (s[k]?.length ?? 0) > 0 && s[k]!.length < (was[k]?.length ?? 0);
    const text = "must be 'SingleStack' to release the secondary";
    if (reduced('clusterIPs')) out.push(invalid(at, s.ipFamilyPolicy, `${text} cluster IP`));
    if (reduced('ipFamilies')) out.push(invalid(at, s.ipFamilyPolicy, `${text} IP family`));
  }
  if (!single) return next;
  const text = "must be 'RequireDualStack' or 'PreferDualStack' when multiple";
  if (next.clusterIPs?.length === 2) {
    out.push(invalid(at, 'SingleStack', `${text} cluster IPs are specified`));
  }
  if (next.ipFamilies?.length === 2) {
    out.push(invalid(at, 'SingleStack', `${text} IP families are specified`));
  }
  return next;
}

/** Derives the families of the requested addresses; only IPv4 is configured. */
function familiesOfIPs(s: ServiceSpec, out: FieldError[]): ServiceSpec {
  const families = [...(s.ipFamilies ?? [])];
  const ips = s.clusterIPs ?? [];
  for (let i = 0; i < ips.length && ips[i] !== 'None'; i++) {
    if (i < families.length) continue;
    const family = familyOf(ips[i]!) ?? 'IPv4';
    if (family === 'IPv4') families.push('IPv4');
    else {
      const text = `${family} is not configured on this cluster`;
      out.push(invalid(`spec.clusterIPs[${i}]`, ips, text));
    }
  }
  return { ...s, ipFamilies: families };
}

function headlessFamilies(s: ServiceSpec): ServiceSpec {
  const families = s.ipFamilies?.length ? s.ipFamilies : (['IPv4'] as const);
  if (families.length > 1 || s.ipFamilyPolicy === 'SingleStack')
    return { ...s, ipFamilies: families };
  const second = families[0] === 'IPv4' ? 'IPv6' : 'IPv4';
  return { ...s, ipFamilies: [families[0]!, second] };
}

/** Models: pkg/registry/core/service/storage/alloc.go initIPFamilyFields, one IPv4 range */
function initFamilies(o: Service, old: Service | undefined): Tried {
  const s = o.spec ?? {};
  if (s.type === 'ExternalName') return { spec: s };
  const was = old?.spec;
  const policy = policyOf(s, was);
  const given: ServiceSpec = { ...s, ...(policy === undefined ? {} : { ipFamilyPolicy: policy }) };
  const errors: FieldError[] = [];
  checkClusterIPs({ ...o, spec: given }, old, errors);
  if (errors.length > 0) return { errors };
  const next = familiesOfIPs(checkPolicy(given, was, errors), errors);
  if (errors.length > 0) return { errors };
  const selects = Object.keys(s.selector ?? {}).length > 0;
  if (s.clusterIP === 'None' && !selects) return { spec: headlessFamilies(next) };
  if (policy === 'RequireDualStack') {
    const text = 'this cluster is not configured for dual-stack services';
    errors.push(invalid('spec.ipFamilyPolicy', policy, text));
  }
  next.ipFamilies?.forEach((f, i) => {
    if (f === 'IPv4') return;
    errors.push(invalid(`spec.ipFamilies[${i}]`, f, 'not configured on this cluster'));
  });
  if (errors.length > 0) return { errors };
  return { spec: next.ipFamilies?.length ? next : { ...next, ipFamilies: ['IPv4'] } };
}

/** Models: allocClusterIPs, ipallocator */
function allocateIP(o: Service, s: ServiceSpec, pool: AllocationPool): Tried {
  if (s.type === 'ExternalName' || isHeadless(s)) return { spec: s };
  const range = serviceRange(pool.serviceCIDR ?? SERVICE_CIDR);
  const own = o.metadata?.name === 'kubernetes' && o.metadata.namespace === 'default';
  const all = pool.dryRun || own ? [] : others(undefined, pool);
  const used = new Set(all.flatMap((x) => x.spec?.clusterIPs ?? []));
  // The Service `kubernetes` has the first address.
  if (!own && !pool.dryRun) used.add(ipv4Text(range.first));
  const asked = s.clusterIPs?.[0] ?? '';
  if (asked !== '') {
    const taken = used.has(asked) ? IP_TAKEN : undefined;
    const why = isInRange(range, asked) ? taken : outside(asked, pool);
    if (why === undefined) return { spec: { ...s, clusterIP: asked, clusterIPs: [asked] } };
    const text = `failed to allocate IP ${asked}: ${why}`;
    return { errors: [invalid('spec.clusterIPs', s.clusterIPs, text)] };
  }
  const n = pool.dryRun ? range.first - 1 : free(range, (i) => used.has(ipv4Text(i)), pool.random);
  if (n === undefined) {
    const name = JSON.stringify(o.metadata?.name ?? '');
    return { internal: `failed to allocate a serviceIP for Service ${name}: range is full` };
  }
  return { spec: { ...s, clusterIP: ipv4Text(n), clusterIPs: [ipv4Text(n)] } };
}

/** Returns the error for an address outside the range; a dry run has its own message. */
function outside(ip: string, pool: AllocationPool): string {
  if (!pool.dryRun) return IP_RANGE;
  const cidr = pool.serviceCIDR ?? SERVICE_CIDR;
  return `the provided IP (${ip}) is not in the valid range. The range of valid IPs is ${cidr}`;
}

function allocatesPorts(s: ServiceSpec): boolean {
  return s.type === 'NodePort' || s.allocateLoadBalancerNodePorts === true;
}

/** The ports below `dynamic` are chosen last. Models: portallocator calculateRangeOffset */
export function portRange({
  nodePorts: [first, last] = [30_000, 32_767],
}: Pick<AllocationPool, 'nodePorts'>) {
  const size = last - first + 1;
  const offset = size <= 16 ? 0 : Math.min(Math.max(16, Math.floor(size / 32)), 128);
  return { first, dynamic: first + offset, last };
}

/** The node ports allocated by this operation and by other Services. */
class NodePorts {
  readonly #used: Set<number>;
  readonly #own: number[] = [];
  readonly #pool: AllocationPool;

  constructor(old: Service | undefined, pool: AllocationPool) {
    const health = (x: Service): number[] =>
      x.spec?.healthCheckNodePort ? [x.spec.healthCheckNodePort] : [];
    this.#used = new Set(others(old, pool).flatMap((x) => [...nodePortsOf(x), ...health(x)]));
    this.#pool = pool;
  }

  /** Allocates a requested port. Returns the error, or undefined on success. */
  take(port: number): string | undefined {
    const { dryRun } = this.#pool;
    const { first, last } = portRange(this.#pool);
    if (!dryRun && (port < first || port > last)) return `${PORT_RANGE} ${first}-${last}`;
    if (dryRun ? this.#own.includes(port) : this.#used.has(port)) return PORT_TAKEN;
    this.#used.add(port);
    this.#own.push(port);
    return undefined;
  }

  next(): number | undefined {
    if (this.#pool.dryRun) {
      const dummy = (this.#own.length > 0 ? Math.max(0, ...this.#own) : DUMMY_PORT) + 1;
      this.#own.push(dummy);
      return dummy;
    }
    const port = free(portRange(this.#pool), (n) => this.#used.has(n), this.#pool.random);
    if (port !== undefined) this.#used.add(port);
    return port;
  }
}

const FULL = 'failed to allocate a nodePort: range is full';

/** One number serves all protocols of a port. Models: initNodePorts, updateNodePorts */
function allocatePorts(s: ServiceSpec, old: Service | undefined, ports: NodePorts): Tried {
  if (!hasNodePorts(s) || !s.ports) return { spec: s };
  const kept = new Set(old && hasNodePorts(old.spec ?? {}) ? nodePortsOf(old) : []);
  const given = new Map<number, number>();
  const out: ServicePort[] = [];
  for (const [i, p] of s.ports.entries()) {
    const asked = p.nodePort || (old ? 0 : requested(s.ports, p.port ?? 0));
    const before = old ? undefined : given.get(p.port ?? 0);
    let port = p.nodePort || before || asked;
    if (port === 0) {
      if (!allocatesPorts(s)) {
        out.push(p);
        continue;
      }
      const next = ports.next();
      if (next === undefined) return { internal: FULL };
      port = next;
    } else if (port !== before && !kept.has(port)) {
      const again = [...given.values()].includes(port) && old !== undefined;
      const why = again ? undefined : ports.take(port);
      if (why) return { errors: [invalid(`spec.ports[${i}].nodePort`, port, why)] };
    }
    if (old && out.some((x) => x.nodePort === port && x.protocol === p.protocol))
      return { plain: `duplicate nodePort: {${p.protocol} ${port}}` };
    given.set(p.port ?? 0, port);
    out.push(port === p.nodePort ? p : { ...p, nodePort: port });
  }
  return { spec: { ...s, ports: out } };
}

function requested(list: readonly ServicePort[], port: number): number {
  return list.find((p) => p.port === port && p.nodePort)?.nodePort ?? 0;
}

function allocateHealthCheck(s: ServiceSpec, old: Service | undefined, ports: NodePorts): Tried {
  if (!needsHealthCheck(s) || (old && needsHealthCheck(old.spec ?? {}))) return { spec: s };
  const asked = s.healthCheckNodePort ?? 0;
  if (asked === 0) {
    const port = ports.next();
    return port === undefined ? { internal: FULL } : { spec: { ...s, healthCheckNodePort: port } };
  }
  const why = ports.take(asked);
  if (!why) return { spec: s };
  return { internal: `failed to allocate requested HealthCheck NodePort ${asked}: ${why}` };
}

/** Whether an update needs a new address. */
function needsNewIP(old: Service | undefined): boolean {
  return !old || old.spec?.type === 'ExternalName';
}

/**
 * Allocates a Service's address and ports before validation. Used values are read from the Services
 * themselves; upstream keeps IPAddress objects and a bitmap beside them.
 * Models: pkg/registry/core/service/storage storage.go beginCreate, beginUpdate; alloc.go
 */
export function allocateService(
  given: Service,
  old: Service | undefined,
  pool: AllocationPool,
): Allocation<Service> {
  const patched = old ? patchAllocatedValues(given, old) : given;
  const o = normalizeClusterIPs(patched, old);
  let tried = initFamilies(o, old);
  if ('spec' in tried && needsNewIP(old)) tried = allocateIP(o, tried.spec, pool);
  if (!('spec' in tried)) return tried;
  if (hasNodePorts(tried.spec)) {
    const ports = new NodePorts(old, pool);
    tried = allocatePorts(tried.spec, old, ports);
    if ('spec' in tried) tried = allocateHealthCheck(tried.spec, old, ports);
  }
  return 'spec' in tried ? { object: { ...o, spec: tried.spec } } : tried;
}
