import type { Deployment } from '../api/apps/deployment/fields.ts';
import type { ReplicaSet } from '../api/apps/replicaset/fields.ts';
import type { Endpoints } from '../api/core/endpoints/fields.ts';
import type { Node } from '../api/core/node/fields.ts';
import type { Pod } from '../api/core/pod/fields.ts';
import type { Service } from '../api/core/service/fields.ts';
import type { Endpoint, EndpointSlice } from '../api/discovery/endpointslice/fields.ts';
import type { KubeObject } from '../api/meta/ObjectMeta.ts';
import { nameSuffix, newUid } from '../apiserver/strategy/newName.ts';
import type { Cluster } from '../Cluster.ts';
import { computeHash } from '../controllers/common/hash.ts';
import { byAddress, withinCapacity } from '../controllers/endpoint/subsets.ts';
import { machineTokens, setMachine } from './NodeCopier.ts';
import { PodCopier, podTokens } from './PodCopier.ts';
import type { Records } from './Records.ts';
import type { Sample } from './Sample.ts';
import { SAMPLE_APP, SAMPLE_NODE } from './Sample.ts';
import { Stencil } from './Stencil.ts';
import type { Workload } from './workloads.ts';
import { placesOf } from './workloads.ts';

const SLICE_ENDPOINTS = 100;

function objectsOf(sample: Sample) {
  return {
    deployment: sample.stored<Deployment>('deployments')[0]!,
    set: sample.stored<ReplicaSet>('replicasets')[0]!,
    service: sample.stored<Service>('services')[0]!,
    endpoints: sample.stored<Endpoints>('endpoints')[0]!,
    slice: sample.stored<EndpointSlice>('endpointslices')[0]!,
  };
}

function patternsOf(stencil: Stencil, o: ReturnType<typeof objectsOf>) {
  return {
    objects: stencil.compile(o),
    template: stencil.compile(o.deployment.spec!.template),
    endpoint: stencil.compile(o.slice.endpoints![0]!),
    address: stencil.compile(o.endpoints.subsets![0]!.addresses![0]!),
  };
}

/** Copies the sample's workload with its Service. */
export class WorkloadCopier {
  readonly #cluster: Cluster;
  readonly #nodes: readonly Node[];
  readonly #stencil: Stencil;
  readonly #pods: PodCopier;
  readonly #patterns: ReturnType<typeof patternsOf>;
  readonly #tokens: { uids: readonly string[]; hash: string; clusterIP: string; podIP: string };
  readonly #hashes = new Map<string, string>();
  readonly #places: ReturnType<typeof placesOf>;
  #serviceCount = 0;

  constructor(sample: Sample, cluster: Cluster, nodes: readonly Node[]) {
    this.#cluster = cluster;
    this.#nodes = nodes;
    this.#places = placesOf(cluster.config.preset!);
    const objects = objectsOf(sample);
    const pod: Pod = sample.pod;
    const { uids, hash, clusterIP } = (this.#tokens = {
      uids: Object.values(objects).map((o: KubeObject) => o.metadata!.uid!),
      hash: pod.metadata!.labels!['pod-template-hash']!,
      clusterIP: objects.service.spec!.clusterIP!,
      podIP: pod.status!.podIP!,
    });
    this.#stencil = new Stencil({
      group: [SAMPLE_APP.namespace, SAMPLE_APP.name, hash, clusterIP, ...uids],
      copy: [...machineTokens(SAMPLE_NODE), ...podTokens(sample, pod)],
      objects: [pod.metadata!.uid!],
    });
    this.#pods = new PodCopier(sample, pod, this.#stencil);
    this.#patterns = patternsOf(this.#stencil, objects);
  }

  /** Writes a workload. */
  copy(workload: Workload, records: Records): void {
    const { replicas } = workload;
    this.#begin(workload);
    const pods = Array.from({ length: replicas }, () => this.#addPod(records));
    const { deployment, set, service, endpoints, slice } = this.#patterns.objects.value;
    const counts = { replicas, readyReplicas: replicas, availableReplicas: replicas };
    records.put('deployments', {
      ...deployment,
      spec: { ...deployment.spec, replicas },
      status: { ...deployment.status, ...counts, updatedReplicas: replicas },
    });
    const annotations = {
      ...set.metadata!.annotations,
      'deployment.kubernetes.io/desired-replicas': String(replicas),
      'deployment.kubernetes.io/max-replicas': String(replicas + Math.ceil(replicas / 4)),
    };
    records.put('replicasets', {
      ...set,
      metadata: { ...set.metadata, annotations },
      spec: { ...set.spec, replicas },
      status: { ...set.status, ...counts, fullyLabeledReplicas: replicas },
    });
    records.put('services', service);
    const addresses = pods.map((p) => p.address).sort(byAddress);
    records.put(
      'endpoints',
      withinCapacity({ ...endpoints, subsets: [{ ...endpoints.subsets![0], addresses }] }),
    );
    this.#addSlices(
      slice,
      pods
        .map((p) => p.endpoint)
        .sort((x, y) => (x.targetRef!.name! < y.targetRef!.name! ? -1 : 1)),
      records,
    );
  }

  #begin({ namespace, name }: Workload): void {
    const stencil = this.#stencil;
    const { uids, hash, clusterIP } = this.#tokens;
    const n = this.#serviceCount++;
    stencil.set(SAMPLE_APP.namespace, namespace);
    stencil.set(SAMPLE_APP.name, name);
    stencil.set(clusterIP, `10.100.${Math.floor(n / 250)}.${(n % 250) + 1}`);
    for (const uid of uids) stencil.set(uid, newUid(this.#cluster.sim.prng));
    if (!this.#hashes.has(name))
      this.#hashes.set(name, computeHash(this.#patterns.template.value, undefined));
    stencil.set(hash, this.#hashes.get(name)!);
  }

  #addPod(records: Records) {
    const { machines, runtimes, config } = this.#cluster;
    const { worker, slot } = this.#places.next().value!;
    const i = config.controlPlanes.length + worker;
    const ip = `${this.#nodes[worker]!.spec!.podCIDR!.slice(0, -'0/24'.length)}${2 + slot}`;
    setMachine(this.#stencil, machines[i]!);
    this.#stencil.set(this.#tokens.podIP, ip);
    runtimes[i]!.cni.state.lastReserved = ip;
    this.#pods.copy(this.#cluster.actorsOn(machines[i]!.name), records);
    return { endpoint: this.#patterns.endpoint.value, address: this.#patterns.address.value };
  }

  #addSlices(slice: EndpointSlice, all: readonly Endpoint[], records: Records): void {
    const { prng } = this.#cluster.sim;
    const names = new Set<string>();
    while (names.size * SLICE_ENDPOINTS < all.length)
      names.add(slice.metadata!.generateName! + nameSuffix(prng));
    [...names].forEach((name, i) => {
      const metadata = { ...slice.metadata, name, uid: newUid(prng) };
      const endpoints = all.slice(i * SLICE_ENDPOINTS, (i + 1) * SLICE_ENDPOINTS);
      records.put('endpointslices', { ...slice, metadata, endpoints });
    });
  }
}
