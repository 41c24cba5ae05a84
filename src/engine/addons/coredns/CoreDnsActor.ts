import type { Namespace } from '../../api/core/namespace/fields.ts';
import type { Service } from '../../api/core/service/fields.ts';
import type { EndpointSlice } from '../../api/discovery/endpointslice/fields.ts';
import { ApiClient } from '../../client/ApiClient.ts';
import { Informer } from '../../client/Informer.ts';
import { Actor } from '../../sim/Actor.ts';
import type { Simulation } from '../../sim/Simulation.ts';
import type { AddonContainer, AddonProgram, ProbeTarget } from '../../startup/OwnContainer.ts';
import { ApiAccess } from './ApiAccess.ts';
import { BY_IP, OF_SERVICE } from './ClusterZone.ts';
import { CoreDns } from './CoreDns.ts';
import type { DnsContainers } from './Instances.ts';
import { Instances } from './Instances.ts';

function ipsOf(s: Service): readonly string[] {
  const ip = s.spec?.clusterIP ?? '';
  return ip === '' || ip === 'None' ? [] : [ip];
}

function serviceOf(s: EndpointSlice): readonly string[] {
  const name = s.metadata?.labels?.['kubernetes.io/service-name'];
  return name === undefined ? [] : [`${s.metadata?.namespace ?? ''}/${name}`];
}

/** The process `<machine>/coredns`: runs while a container of CoreDNS does on its machine. */
export class CoreDnsActor extends Actor implements AddonProgram {
  readonly dns: CoreDns;
  readonly #instances: Instances;
  readonly #access: ApiAccess;

  /** `servers` returns the API servers behind the cluster's address. */
  constructor(
    sim: Simulation,
    machine: string,
    servers: () => readonly Actor[],
    containers: DnsContainers,
  ) {
    super(sim, machine, 'coredns');
    const groups = ['system:serviceaccounts', 'system:authenticated'];
    const user = { username: 'system:serviceaccount:kube-system:coredns', groups };
    const api = new ApiClient(this, {
      user,
      userAgent: 'coredns',
      servers,
      onAnswer: (step, response) => this.#access.onAnswer(step, response),
    });
    const services = new Informer<Service>(this, 'services', api, {
      path: '/api/v1/services',
      indexers: { [BY_IP]: ipsOf },
    });
    const slices = new Informer<EndpointSlice>(this, 'slices', api, {
      path: '/apis/discovery.k8s.io/v1/endpointslices',
      indexers: {
        [OF_SERVICE]: serviceOf,
        [BY_IP]: (s) => (s.endpoints ?? []).flatMap((e) => e.addresses ?? []),
      },
    });
    const namespaces = new Informer<Namespace>(this, 'namespaces', api, {
      path: '/api/v1/namespaces',
    });
    const informers = { services, slices, namespaces };
    const instances = (this.#instances = new Instances(this, containers, (c) =>
      this.dns.onLoaded(c),
    ));
    const access = (this.#access = new ApiAccess(this, api, informers, instances));
    this.dns = new CoreDns(this, { informers, instances, access });
  }

  configure(container: AddonContainer): void {
    this.#instances.configure(container);
  }

  onContainerStart(container: AddonContainer): void {
    this.#instances.serve(container);
    this.#access.onContainerStart(container);
  }

  onFilesChanged(container: AddonContainer): void {
    this.#instances.onFilesChanged(container);
  }

  /** Models: coredns plugin/health, plugin/ready */
  probe({ host, port, path }: ProbeTarget): number {
    const { containers } = this.#instances;
    const container = containers.find((c) => c.ip === host) ?? containers[0];
    if (!container) return 503;
    const { servers } = this.#instances.of(container).corefile;
    if (path === '/health' && servers.some((s) => s.health === port)) return 200;
    const asked = servers.filter((s) => s.ready === port);
    if (path !== '/ready' || asked.length === 0) return 404;
    if (!asked.some((s) => s.kubernetes) || this.#access.isReady(container.podUid)) return 200;
    container.log('[INFO] plugin/ready: Plugins not ready: "kubernetes"');
    return 503;
  }
}
