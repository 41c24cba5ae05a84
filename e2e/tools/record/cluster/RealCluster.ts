import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { MachineConfig } from '../../../../src/engine/api/ClusterConfig.ts';
import type { Node } from '../../../../src/engine/api/core/node/fields.ts';
import type { Elected } from '../../../../src/tooling/testing/golden/tracesSteps.ts';
import { ELECTED } from '../../../../src/tooling/testing/golden/tracesSteps.ts';
import { Daemon } from '../common/Daemon.ts';
import type { Program } from '../common/programs.ts';
import { programPath } from '../common/programs.ts';
import { auditFlags } from './audit.ts';
import { RealServer } from './RealServer.ts';

export const CLUSTER_PROGRAMS: readonly Program[] = [
  'etcd',
  'kube-apiserver',
  'kube-controller-manager',
  'kube-scheduler',
  'kubelet',
  'kubectl',
];

const POD_ADDRESSES = '10.244.0.0/16';

/** The scripted runtime's address for reboots; see `go/kubelet/runtime.go`. */
const RUNTIME_URL = 'http://127.0.0.1:10300';

/** A kubelet may not give its Node these labels. */
const ROLE = 'node-role.kubernetes.io/';

const nodeUser = (node: string): string => `system:node:${node}`;

function kubeletsPart(m: MachineConfig): string {
  const labels = Object.entries(m.labels).filter(([key]) => !key.startsWith(ROLE));
  return JSON.stringify({ ...m, labels: Object.fromEntries(labels) });
}

/**
 * A real control plane and real kubelets over the scripted runtime. It takes fixed addresses, so it
 * needs a network namespace for itself, and it ends with the process.
 */
export class RealCluster {
  readonly server: RealServer;
  readonly #machines: readonly MachineConfig[];
  readonly #kubelets = new Map<string, Daemon>();
  /** The running instances, of which the oldest leads. */
  readonly #candidates: Record<Elected, Daemon[]> = { kcm: [], sched: [] };

  private constructor(server: RealServer, machines: readonly MachineConfig[]) {
    this.server = server;
    this.#machines = machines;
  }

  /** Starts the control plane and the runtime of the machines, but no kubelet. */
  static async start(
    work: string,
    namespace: string,
    machines: readonly MachineConfig[],
  ): Promise<RealCluster> {
    execFileSync('ip', ['route', 'add', 'local', POD_ADDRESSES, 'dev', 'lo']);
    for (const { ip } of machines) execFileSync('ip', ['address', 'add', ip, 'dev', 'lo']);
    const users = Object.fromEntries([
      ...Object.values(ELECTED).map((program) => [`system:${program}`, ['system:authenticated']]),
      ...machines.map((m) => [nodeUser(m.name), ['system:nodes']]),
    ]) as Record<string, string[]>;
    const flags = {
      'authorization-mode': 'Node,RBAC',
      'enable-admission-plugins': 'NodeRestriction',
      'advertise-address': machines[0]!.ip,
      'kubelet-preferred-address-types': 'InternalIP',
      ...auditFlags(work),
    };
    const cluster = new RealCluster(
      await RealServer.start(work, namespace, { users, flags }),
      machines,
    );
    const runtime = cluster.#run('kubelet', 'runtime', [
      'runtime',
      cluster.server.folder,
      ...machines.map(kubeletsPart),
    ]);
    await runtime.until(() => fetch(RUNTIME_URL).then(() => true));
    await Promise.all([cluster.#elect('kcm'), cluster.#elect('sched')]);
    return cluster;
  }

  #run(program: Program, log: string, args: readonly string[]): Daemon {
    return new Daemon(programPath(program), args, join(this.server.folder, `${log}.log`));
  }

  #startCandidate(program: Elected): Daemon {
    const { server } = this;
    const name = ELECTED[program];
    const controllers = [
      `--service-account-private-key-file=${join(server.folder, 'sa.key')}`,
      `--root-ca-file=${join(server.folder, 'certs/apiserver.crt')}`,
      '--use-service-account-credentials',
      '--allocate-node-cidrs',
      `--cluster-cidr=${POD_ADDRESSES}`,
      `--flex-volume-plugin-dir=${join(server.folder, 'plugins')}`,
    ];
    const flags = [`--kubeconfig=${server.kubeconfig(`system:${name}`)}`, '--secure-port=0'];
    const daemon = this.#run(name, name, program === 'kcm' ? [...flags, ...controllers] : flags);
    this.#candidates[program].push(daemon);
    return daemon;
  }

  #elect(program: Elected): Promise<void> {
    const lease = `/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/${ELECTED[program]}`;
    return this.#startCandidate(program).until(() => this.server.api.get(lease).then(() => true));
  }

  /** Starts those of a program's two instances that do not run. */
  startStandby(program: Elected): void {
    while (this.#candidates[program].length < 2) this.#startCandidate(program);
  }

  async stopLeader(program: Elected, signal: 'term' | 'kill'): Promise<void> {
    await this.#candidates[program].shift()?.stop(signal === 'term' ? 'SIGTERM' : 'SIGKILL');
  }

  #machine(node: string): MachineConfig {
    const machine = this.#machines.find((m) => m.name === node);
    if (!machine) throw new Error(`no machine ${node}`);
    return machine;
  }

  startKubelet(node: string): Daemon {
    const { server } = this;
    const args = [
      'node',
      server.folder,
      kubeletsPart(this.#machine(node)),
      server.kubeconfig(nodeUser(node)),
    ];
    const kubelet = this.#kubelets.get(node) ?? this.#run('kubelet', node, args);
    this.#kubelets.set(node, kubelet);
    return kubelet;
  }

  async stopKubelet(node: string): Promise<void> {
    const kubelet = this.#kubelets.get(node);
    this.#kubelets.delete(node);
    await kubelet?.stop();
  }

  /** Starts a kubelet and waits until its Node takes Pods. */
  async join(node: string): Promise<void> {
    const { labels, taints } = this.#machine(node);
    const path = `/api/v1/nodes/${node}`;
    await this.startKubelet(node).until(async () => {
      const { spec } = await this.server.api.get<Node>(path);
      return spec?.podCIDR !== undefined && (spec.taints ?? []).length === taints.length;
    });
    await this.server.api.patch(path, { metadata: { labels } });
  }

  /** Stops a kubelet and marks its Node as the node controller would after 50 s. */
  async lose(node: string): Promise<void> {
    await this.stopKubelet(node);
    const path = `/api/v1/nodes/${node}`;
    const unknown = {
      status: 'Unknown',
      reason: 'NodeStatusUnknown',
      message: 'Kubelet stopped posting node status.',
    };
    const types = ['MemoryPressure', 'DiskPressure', 'PIDPressure', 'Ready'];
    const conditions = types.map((type) => ({ type, ...unknown }));
    await this.server.api.patch(`${path}/status`, { status: { conditions } });
    await this.#candidates.kcm[0]!.until(async () => {
      const { spec } = await this.server.api.get<Node>(path);
      return spec?.taints?.filter((t) => t.key?.endsWith('unreachable')).length === 2;
    });
  }

  /** Creates a namespace and waits until Pods can start in it. */
  async createNamespace(name: string): Promise<void> {
    await this.server.prepare(`kubectl create namespace ${name}`);
    const needed = ['serviceaccounts/default', 'configmaps/kube-root-ca.crt'];
    await this.#candidates.kcm[0]!.until(async () => {
      for (const path of needed) await this.server.api.get(`/api/v1/namespaces/${name}/${path}`);
      return true;
    });
  }

  async reboot(node: string): Promise<void> {
    await fetch(`${RUNTIME_URL}/reboot/${this.#machine(node).name}`);
  }

  /** Makes a machine lack `memory` or `disk`; any other word ends that. */
  press(node: string, lacks: string): void {
    writeFileSync(join(this.server.folder, this.#machine(node).name, 'pressure'), lacks);
  }
}
