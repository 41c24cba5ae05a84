import { agentOn } from '../addons/ebpfagent/EbpfAgentActor.ts';
import type { ConfigMap } from '../api/core/configmap/fields.ts';
import type { Manifest } from '../api/kubeadm/Manifest.ts';
import type { ApiResponse } from '../api/Request.ts';
import type { Answer, ApiClient } from '../client/ApiClient.ts';
import type { KubeProxyActor } from '../kubeproxy/KubeProxyActor.ts';
import { kernelName } from '../network/kernel/kernelName.ts';
import { KernelActor } from '../network/kernel/KernelActor.ts';
import type { Actor, Part } from '../sim/Actor.ts';
import type { StepsOf } from '../sim/Steps.ts';
import { MS, SECOND } from '../sim/time.ts';
import type { Successor } from './successorManifests.ts';
import { successorManifests } from './successorManifests.ts';

const CLUSTER_INFO = '/api/v1/namespaces/kube-public/configmaps/cluster-info';
const KUBEADM_CONFIG = '/api/v1/namespaces/kube-system/configmaps/kubeadm-config';
const DAEMON_SETS = '/apis/apps/v1/namespaces/kube-system/daemonsets';

/** How often the nodes are looked at, and how long the slowest is waited for. */
const LOOK_US = 100 * MS;
const WAIT_US = 10 * SECOND;

/** How often a node that was not waited for is looked at again. */
const LATE_US = 5 * SECOND;

/** The replacement that is under way. */
interface Replacing extends Successor {
  /** Distinguishes it from earlier ones, whose timers may still be queued. */
  readonly root: number;
}

interface Creating {
  readonly manifests: readonly Manifest[];
}

interface Waiting {
  readonly root: number;
  readonly until: number;
}

const dataOf = ({ body }: ApiResponse, key: string): string =>
  (body as ConfigMap).data?.[key] ?? '';

declare module '../sim/Steps.ts' {
  interface Steps extends StepsOf<'proxyReplacement', ProxyReplacement> {}
}

/**
 * Replaces kube-proxy by the eBPF agent, or the other way round, as an administrator would: it creates
 * the new DaemonSet, waits for its work, deletes the old one, and then clears what that has left in
 * each kernel. No node is without Services in between.
 */
export class ProxyReplacement implements Part {
  readonly mayBeAbsent = true;
  readonly state = { replacing: null as Replacing | null };
  readonly handlers = {
    readInfo: (a: Answer) => this.#readInfo(a.response),
    readConfig: (a: Answer<string>) => this.#readConfig(a),
    created: (a: Answer<Creating>) => this.#created(a),
    awaitSuccessor: (w: Waiting) => this.#awaitSuccessor(w),
    deleted: (a: Answer) => this.#deleted(a.response),
    clear: (w: Waiting) => this.#clear(w),
  };
  readonly #actor: Actor;
  readonly #api: ApiClient;
  readonly #end: (failure?: ApiResponse | string) => void;

  /** `end` is called once for each replacement, with the response or the reason that has stopped it. */
  constructor(actor: Actor, api: ApiClient, end: (failure?: ApiResponse | string) => void) {
    this.#actor = actor;
    this.#api = api;
    this.#end = end;
    actor.addPart('proxyReplacement', this);
  }

  /** Whether kube-proxy must be installed before its mode can have an effect. */
  get lacksKubeProxy(): boolean {
    const nodes = this.#nodes;
    return this.#hasAgent(nodes) || !nodes.some((node) => this.#runs(node, 'kube-proxy'));
  }

  begin(successor: Successor, root: number): void {
    this.state.replacing = { ...successor, root };
    this.#api.get(CLUSTER_INFO, 'proxyReplacement.readInfo', undefined);
  }

  /** The kernels of the machines that have power and have joined the cluster. */
  get #nodes(): readonly KernelActor[] {
    const { sim } = this.#actor;
    const { fabric } = sim.actors.find((a) => a instanceof KernelActor)!;
    const joined = fabric.machines().filter((m) => m.up && m.cni.state.podCIDR !== '');
    return joined.map(({ name }) => sim.find(kernelName(name)) as KernelActor);
  }

  get #isToAgent(): boolean {
    return this.state.replacing!.mode === 'ebpf';
  }

  get #programs(): readonly [successor: string, predecessor: string] {
    return this.#isToAgent ? ['ebpf-agent', 'kube-proxy'] : ['kube-proxy', 'ebpf-agent'];
  }

  #runs({ sim, machine }: KernelActor, program: string): boolean {
    return sim.find(`${machine}/${program}`)?.up ?? false;
  }

  #hasAgent(nodes: readonly KernelActor[]): boolean {
    return nodes.some((node) => node.kernel.dataplane === 'ebpf' || this.#runs(node, 'ebpf-agent'));
  }

  /** Whether the successor runs on a node, and has written to its kernel since its start. */
  #isServed({ sim, machine, kernel }: KernelActor): boolean {
    if (this.#isToAgent) {
      const agent = agentOn(sim, machine);
      return agent?.up === true && agent.writer.state.fullSyncs > 0;
    }
    const { up, proxier } = sim.find(`${machine}/kube-proxy`) as KubeProxyActor;
    return up && proxier.state.fullSyncs > 0 && kernel.mode === this.state.replacing!.mode;
  }

  #readInfo(response: ApiResponse): void {
    if (response.code !== 200) return this.#fail(response);
    this.#api.get(KUBEADM_CONFIG, 'proxyReplacement.readConfig', dataOf(response, 'kubeconfig'));
  }

  #readConfig({ response, data: kubeconfig }: Answer<string>): void {
    if (response.code !== 200) return this.#fail(response);
    const configuration = dataOf(response, 'ClusterConfiguration');
    const manifests = successorManifests(this.state.replacing!, { kubeconfig, configuration });
    if (typeof manifests === 'string') this.#fail(manifests);
    else this.#create(manifests);
  }

  #create([next, ...manifests]: readonly Manifest[]): void {
    this.#api.create(next!.path, next!.object, 'proxyReplacement.created', { manifests });
  }

  #created({ response, data: { manifests } }: Answer<Creating>): void {
    const exists = response.code === 409;
    if (response.code !== 201 && !exists) return this.#fail(response);
    if (manifests.length > 0) return this.#create(manifests);
    // kube-proxy is installed, and only not running now. It reads the new mode when it starts.
    if (exists && !this.#isToAgent && !this.#hasAgent(this.#nodes)) return this.#finish();
    this.#awaitSuccessor(this.#waiting());
  }

  #waiting(): Waiting {
    return { root: this.state.replacing!.root, until: this.#actor.now + WAIT_US };
  }

  #awaitSuccessor(waiting: Waiting): void {
    const nodes = this.#nodes;
    const served = nodes.filter((node) => this.#isServed(node)).length;
    const [successor, predecessor] = this.#programs;
    if (served < nodes.length && this.#actor.now < waiting.until)
      this.#actor.after(LOOK_US, 'proxyReplacement.awaitSuccessor', waiting);
    else if (served === 0 && nodes.length > 0)
      this.#fail(`no Pod of the DaemonSet kube-system/${successor} has begun its work`);
    else
      this.#api.delete(`${DAEMON_SETS}/${predecessor}`, {}, 'proxyReplacement.deleted', undefined);
  }

  #deleted(response: ApiResponse): void {
    if (response.code === 200 || response.code === 404) this.#clear(this.#waiting());
    else this.#fail(response);
  }

  /** Clears each node on which only the successor runs. A node that is late is not waited for, but not forgotten. */
  #clear(waiting: Waiting): void {
    if (this.state.replacing?.root !== waiting.root) return;
    const left = this.#nodes.filter((node) => !this.#tryClear(node));
    const isLate = this.#actor.now >= waiting.until;
    const isAnswered = waiting.until === 0;
    if (left.length === 0) this.state.replacing = null;
    else if (isLate) this.#actor.after(LATE_US, 'proxyReplacement.clear', { ...waiting, until: 0 });
    else return this.#actor.after(LOOK_US, 'proxyReplacement.clear', waiting);
    if (!isAnswered) this.#end();
  }

  /** Returns whether a node has nothing of the predecessor any more. */
  #tryClear(node: KernelActor): boolean {
    if (this.#runs(node, this.#programs[1])) return false;
    const { kernel } = node;
    if (this.#isToAgent ? kernel.mode === undefined : kernel.dataplane !== 'ebpf') return true;
    if (!this.#isServed(node)) return false;
    if (this.#isToAgent) kernel.write(null);
    else kernel.writeMaps(undefined);
    return true;
  }

  #finish(): void {
    this.state.replacing = null;
    this.#end();
  }

  #fail(failure: ApiResponse | string): void {
    this.state.replacing = null;
    this.#end(failure);
  }
}
