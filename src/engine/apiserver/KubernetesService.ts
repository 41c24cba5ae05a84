import type { Endpoints } from '../api/core/endpoints/fields.ts';
import type { Service } from '../api/core/service/fields.ts';
import type { EndpointSlice } from '../api/discovery/endpointslice/fields.ts';
import type { KubeObject } from '../api/meta/ObjectMeta.ts';
import type { EtcdRequest } from '../etcd/EtcdApi.ts';
import type { Actor, Part, StopKind } from '../sim/Actor.ts';
import type { StepsOf } from '../sim/Steps.ts';
import { MS, SECOND } from '../sim/time.ts';
import type { EtcdAnswer, EtcdClient } from './EtcdClient.ts';
import type { Loopback } from './Loopback.ts';
import type { ApiResponse } from '../api/Request.ts';
import { prefixEnd, REGISTRY } from './storage.ts';
import type { WatchCache } from './WatchCache.ts';

const INTERVAL_US = 10 * SECOND;
const BEGIN_US = 1200 * MS;
const POLL_US = 100 * MS;

/** Key prefix for the addresses of running API servers. A key expires unless it is renewed. */
const LEASES = `${REGISTRY}masterleases/`;
const TTL_SECONDS = 15;

const NAME = 'kubernetes';
const NAMESPACE = 'default';
const SERVICE_IP = '10.96.0.1';
const PORT = 443;
const SECURE_PORT = 6443;

const SERVICES = `/api/v1/namespaces/${NAMESPACE}/services`;
const ENDPOINTS = `/api/v1/namespaces/${NAMESPACE}/endpoints`;
const SLICES = `/apis/discovery.k8s.io/v1/namespaces/${NAMESPACE}/endpointslices`;

const SERVICE: Service = {
  metadata: {
    name: NAME,
    namespace: NAMESPACE,
    labels: { component: 'apiserver', provider: 'kubernetes' },
  },
  spec: {
    clusterIP: SERVICE_IP,
    ipFamilyPolicy: 'SingleStack',
    ports: [{ name: 'https', protocol: 'TCP', port: PORT, targetPort: SECURE_PORT }],
    sessionAffinity: 'None',
    type: 'ClusterIP',
  },
};

function endpointsOf(addresses: readonly string[], port: number): Endpoints {
  return {
    metadata: {
      name: NAME,
      namespace: NAMESPACE,
      labels: { 'endpointslice.kubernetes.io/skip-mirror': 'true' },
    },
    subsets: [
      {
        addresses: addresses.map((ip) => ({ ip })),
        ports: [{ name: 'https', port, protocol: 'TCP' }],
      },
    ],
  };
}

function sliceOf(addresses: readonly string[], port: number): EndpointSlice {
  return {
    metadata: {
      name: NAME,
      namespace: NAMESPACE,
      labels: { 'kubernetes.io/service-name': NAME },
    },
    addressType: 'IPv4',
    endpoints: addresses.map((ip) => ({ addresses: [ip], conditions: { ready: true } })),
    ports: [{ name: 'https', port, protocol: 'TCP' }],
  };
}

declare module '../sim/Steps.ts' {
  interface Steps extends StepsOf<'kubernetes', KubernetesService> {}
}

/**
 * Maintains the Service `kubernetes`, through which Pods reach the API. Every 10 s each server
 * renews its key in etcd (lease of 15 s) and writes the addresses of all live servers. It compares
 * with its own cache and reads the keys from its own member; upstream uses a loopback request and a
 * quorum read.
 * Models: pkg/controlplane/controller/kubernetesservice, pkg/controlplane/reconcilers/lease.go
 */
export class KubernetesService implements Part {
  readonly state = {};
  readonly handlers = {
    round: () => this.#round(),
    removed: (_: EtcdAnswer<undefined>) => this.#wait(),
    granted: (a: EtcdAnswer<undefined>) => this.#granted(a),
    renewed: (a: EtcdAnswer<undefined>) => this.#renewed(a),
    listed: (a: EtcdAnswer<undefined>) => this.#listed(a),
    wait: () => this.#wait(),
    written: (_: { response: ApiResponse }) => undefined,
  };
  readonly #actor: Actor;
  readonly #endpoint: () => { readonly ip: string; readonly port: number };
  readonly #etcd: EtcdClient;
  readonly #cache: WatchCache;
  readonly #loopback: Loopback;

  constructor(
    actor: Actor,
    endpoint: () => { readonly ip: string; readonly port: number },
    parts: { etcd: EtcdClient; cache: WatchCache; loopback: Loopback },
  ) {
    this.#actor = actor;
    this.#endpoint = endpoint;
    this.#etcd = parts.etcd;
    this.#cache = parts.cache;
    this.#loopback = parts.loopback;
  }

  onStart(): void {
    this.#actor.after(BEGIN_US, 'kubernetes.wait', undefined);
  }

  /** Deletes this server's key on SIGTERM; the others remove its address in their next round. */
  onStop(how: StopKind): void {
    if (how !== 'term') return;
    const request = transaction({ op: 'delete', key: this.#key });
    this.#etcd.call(request, 'kubernetes.removed', undefined);
  }

  get #key(): string {
    return LEASES + this.#endpoint().ip;
  }

  #wait(): void {
    if (this.#loopback.ready && this.#cache.get('namespaces', '', NAMESPACE)) this.#round();
    else this.#actor.after(POLL_US, 'kubernetes.wait', undefined);
  }

  #round(): void {
    this.#actor.after(INTERVAL_US, 'kubernetes.round', undefined);
    if (!this.#loopback.ready) return;
    if (!this.#cache.get('services', NAMESPACE, NAME)) {
      this.#loopback.ask({ method: 'POST', path: SERVICES, body: SERVICE }, 'kubernetes.written');
    }
    const grant: EtcdRequest = { type: 'leaseGrant', ttlSeconds: TTL_SECONDS };
    this.#etcd.call(grant, 'kubernetes.granted', undefined);
  }

  #granted({ response }: EtcdAnswer<undefined>): void {
    if (response.type !== 'lease') return;
    const old = this.#cache.record(this.#key)?.value as Endpoints | undefined;
    const generation = (old?.metadata?.generation ?? 0) + 1;
    const value = {
      metadata: { generation },
      subsets: [{ addresses: [{ ip: this.#endpoint().ip }] }],
    };
    const put = { op: 'put', key: this.#key, value, lease: response.lease } as const;
    this.#etcd.call(transaction(put), 'kubernetes.renewed', undefined);
  }

  #renewed({ response }: EtcdAnswer<undefined>): void {
    if (response.type !== 'txn') return;
    const request: EtcdRequest = {
      type: 'range',
      key: LEASES,
      end: prefixEnd(LEASES),
      serializable: true,
    } as const;
    this.#etcd.call(request, 'kubernetes.listed', undefined);
  }

  #listed({ response }: EtcdAnswer<undefined>): void {
    if (response.type !== 'range' || response.kvs.length === 0) return;
    const addresses = response.kvs.map((kv) => kv.key.slice(LEASES.length));
    const endpoints: Endpoints | undefined = this.#cache.get('endpoints', NAMESPACE, NAME);
    const slice = this.#cache.get('endpointslices', NAMESPACE, NAME);
    const { port } = this.#endpoint();
    const hasMoved = endpoints?.subsets?.[0]?.ports?.[0]?.port !== port;
    if (hasMoved || addressesOfEndpoints(endpoints) !== addresses.join())
      this.#write(ENDPOINTS, endpoints, endpointsOf(addresses, port));
    if (hasMoved || addressesOfSlice(slice) !== addresses.join())
      this.#write(SLICES, slice, sliceOf(addresses, port));
  }

  /** Creates or replaces an object. */
  #write(path: string, known: KubeObject | undefined, wanted: KubeObject): void {
    const { resourceVersion } = known?.metadata ?? {};
    const body = { ...wanted, metadata: { ...wanted.metadata, resourceVersion } };
    const request = known
      ? { method: 'PUT', path: `${path}/${NAME}`, body }
      : { method: 'POST', path, body: wanted };
    this.#loopback.ask(request, 'kubernetes.written');
  }
}

function transaction(op: Extract<EtcdRequest, { type: 'txn' }>['success'][number]): EtcdRequest {
  return { type: 'txn', compare: [], success: [op], failure: [] };
}

function addressesOfEndpoints(e: Endpoints = {}): string {
  return (e.subsets ?? []).flatMap((s) => (s.addresses ?? []).map((a) => a.ip)).join();
}

function addressesOfSlice(s: EndpointSlice = {}): string {
  return (s.endpoints ?? []).flatMap((e) => e.addresses ?? []).join();
}
