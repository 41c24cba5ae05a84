import type { Namespace } from '../../api/core/namespace/fields.ts';
import type { Service } from '../../api/core/service/fields.ts';
import type { KubernetesPlugin } from '../../api/corefile/Corefile.ts';
import { fullName, zoneOf } from '../../api/corefile/Corefile.ts';
import type { EndpointSlice } from '../../api/discovery/endpointslice/fields.ts';
import type { Informer } from '../../client/Informer.ts';
import type { DnsAnswer, DnsQuestion, DnsType } from '../../network/dns/Dns.ts';
import { withoutDot } from '../../network/dns/Dns.ts';
import { memoize } from '../../sim/memoize.ts';
import type { DnsSources } from './clusterRecords.ts';
import { clusterAnswer, zoneRecord } from './clusterRecords.ts';

/** Indexes of the informers. */
export const BY_IP = 'ip';
export const OF_SERVICE = 'service';

/** The informers of CoreDNS. */
export interface DnsInformers {
  readonly services: Informer<Service>;
  readonly slices: Informer<EndpointSlice>;
  readonly namespaces: Informer<Namespace>;
}

function versionOf(informers: DnsInformers | undefined): number {
  if (!informers) return 0;
  return informers.services.version + informers.slices.version + informers.namespaces.version;
}

/** The plugin `kubernetes` while the cluster's objects stay the same. Models: coredns plugin/kubernetes */
export class ClusterZone implements DnsSources {
  readonly serial: number;
  zone = '';
  readonly #plugin: KubernetesPlugin;
  readonly #informers: DnsInformers | undefined;
  readonly #version: number;
  readonly #answers = memoize((type) =>
    memoize((name) => this.#lookUp({ name, type: type as DnsType })),
  );

  /** Without informers it has not synced. */
  constructor(plugin: KubernetesPlugin, informers: DnsInformers | undefined, serial: number) {
    this.#plugin = plugin;
    this.#informers = informers;
    this.serial = serial;
    this.#version = versionOf(informers);
  }

  /** Returns whether a new one with these arguments would give the same answers. */
  isCurrent(informers: DnsInformers | undefined, serial: number): boolean {
    const isSame = informers === this.#informers && serial === this.serial;
    return isSame && versionOf(informers) === this.#version;
  }

  get ttl(): number {
    return this.#plugin.ttl;
  }

  get hasPods(): boolean {
    return this.#plugin.hasPods;
  }

  /** Returns the answer; undefined passes the query on. */
  answer({ type, name }: DnsQuestion): DnsAnswer | undefined {
    return this.#answers(type)(name);
  }

  #lookUp(question: DnsQuestion): DnsAnswer | undefined {
    const { zones, fallthrough } = this.#plugin;
    const name = fullName(question.name);
    const zone = zoneOf(zones, name);
    if (!zone) return undefined;
    this.zone = withoutDot(
      zone.endsWith('.arpa.') ? zones.find((z) => !z.endsWith('.arpa.'))! : zone,
    );
    const own = this.#informers && clusterAnswer(question, this);
    if (own?.answers.length) return own;
    if (own?.rcode !== 'NOERROR' && zoneOf(fallthrough, name)) return undefined;
    if (!this.#informers) return { rcode: 'SERVFAIL', answers: [] };
    return { rcode: own?.rcode ?? 'NXDOMAIN', answers: [], authority: [zoneRecord(this)] };
  }

  service(namespace: string, name: string): Service | undefined {
    return this.#informers!.services.get(`${namespace}/${name}`);
  }

  namespace(name: string): boolean {
    const { namespaces } = this.#plugin;
    const isExposed = namespaces.length === 0 || namespaces.includes(name);
    return isExposed && this.#informers!.namespaces.get(name) !== undefined;
  }

  slicesOf(namespace: string, service: string): readonly EndpointSlice[] {
    return this.#informers!.slices.byIndex(OF_SERVICE, `${namespace}/${service}`);
  }

  servicesAt(ip: string): readonly Service[] {
    return this.#informers!.services.byIndex(BY_IP, ip);
  }

  slicesAt(ip: string): readonly EndpointSlice[] {
    return this.#informers!.slices.byIndex(BY_IP, ip);
  }
}
