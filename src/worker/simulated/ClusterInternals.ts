import { takenNames } from '../../engine/operations/newWorker.ts';
import { hasOpenPorts } from '../../engine/runtime/hasOpenPorts.ts';
import { isOnlyDeclared } from '../../engine/runtime/programs/standIn.ts';
import { startAndCost } from '../../engine/runtime/slowStart.ts';
import { IngressControllerActor } from '../../engine/addons/ingress/IngressControllerActor.ts';
import type { Node } from '../../engine/api/core/node/fields.ts';
import type { Pod } from '../../engine/api/core/pod/fields.ts';
import { uidOnNode } from '../../engine/api/core/pod/mirror.ts';
import type { Ingress } from '../../engine/api/networking/ingress/fields.ts';
import type { Cluster } from '../../engine/Cluster.ts';
import type { Containerd } from '../../engine/runtime/Containerd.ts';
import type { NodeRow, PodWait } from '../../protocol/rows.ts';
import type {
  ContainerFacts,
  ImageInternals,
  Internals,
  Machine,
  PodNetwork,
  PodSocket,
  StorageInternals,
} from '../read/Internals.ts';
import { nodeRow, ZONE } from '../rows/nodeRow.ts';
import { podWait, worksiteOf } from '../rows/podWait.ts';
import { CallLog } from './CallLog.ts';
import { imageInternals } from './imageInternals.ts';
import { storageInternals } from './storageInternals.ts';
import { describedImage } from '../../engine/runtime/described/describedImages.ts';
import type { FailureInternals } from '../read/FailureInternals.ts';
import { failureInternals } from './failureInternals.ts';
import type { Deciders } from '../read/Deciders.ts';
import { decidersOf } from './decidersOf.ts';

/** Reads the machines, runtimes and kernels of a simulated cluster. */
export class ClusterInternals implements Internals {
  readonly calls: CallLog;
  readonly deciders: Deciders;
  readonly #cluster: Cluster;
  /** Indexes in `Cluster.machines` by name, and the list that they were made from. */
  #indexes = { of: [] as Cluster['machines'], byName: new Map<string, number>() };
  #tables: readonly unknown[] = [];
  #tablesVersion = 0;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    this.calls = CallLog.of(cluster);
    this.deciders = decidersOf(cluster, (node) => this.#runtimeOn(node));
  }

  get nodePortIP(): string {
    const machines = this.#cluster.present();
    return (machines[this.#cluster.config.controlPlanes.length] ?? machines[0]!).ip;
  }

  get images(): ImageInternals {
    const cluster = this.#cluster;
    return imageInternals(cluster.sim, (node) => worksiteOf(cluster, this.#indexOf(node)));
  }

  get storage(): StorageInternals {
    const cluster = this.#cluster;
    return storageInternals(cluster, (node) => cluster.runtimes[this.#indexOf(node)]?.containerd);
  }

  describedImage(image: string): string | undefined {
    return describedImage(this.#cluster.sim, image);
  }

  takenNames(): readonly string[] {
    return takenNames(this.#cluster);
  }

  machines(): readonly Machine[] {
    return this.#cluster.present().map(({ name, labels }) => {
      return { name, zone: labels[ZONE] ?? '', isPowered: this.#isPowered(name) };
    });
  }

  nodeRow(name: string, node: Node | undefined): NodeRow | undefined {
    const { machines, kubeadm } = this.#cluster;
    const machine = machines[this.#indexOf(name)];
    return machine && nodeRow(machine, node, kubeadm, this.#isPowered(name));
  }

  waitOf(pod: Pod): PodWait | null {
    return podWait(pod, worksiteOf(this.#cluster, this.#indexOf(pod.spec?.nodeName)));
  }

  socketsOf(pod: Pod): readonly PodSocket[] {
    const runtime = this.#runtimeOn(pod.spec?.nodeName);
    const found = new Map<number, PodSocket>();
    for (const { id, name } of runtime?.state.pods.get(uidOnNode(pod))?.containers ?? []) {
      for (const server of runtime!.programs.serversOf(id)) {
        const owner = { container: name, program: server.model, isOpen: hasOpenPorts(server) };
        const standIn = server.model === 'stand-in' && runtime!.state.specs.get(id);
        for (const { port, loopback = false, isStated } of server.sockets) {
          if (found.get(port)?.loopback ?? true)
            found.set(port, {
              port,
              loopback,
              ...owner,
              ...(isStated && { isStated }),
              ...(standIn && isOnlyDeclared(standIn, port) && { isOnlyDeclared: true }),
            });
        }
      }
    }
    return [...found.values()].sort((a, b) => a.port - b.port);
  }

  networkOf(pod: Pod): PodNetwork | undefined {
    const { nodeName = '', hostNetwork } = pod.spec ?? {};
    if (!this.#isPowered(nodeName)) return undefined;
    const machine = this.#cluster.fabric.byName(nodeName)!;
    const ip = hostNetwork ? machine.ip : (pod.status?.podIP ?? '');
    if (!hostNetwork && machine.cni.ownerOf(ip) !== uidOnNode(pod)) return undefined;
    const { ingress = [], egress = [] } = machine.firewall.state.table?.[ip] ?? {};
    const { state, programs } = this.#cluster.runtimes[this.#indexOf(nodeName)]!.containerd;
    const udpPorts = (state.pods.get(uidOnNode(pod))?.containers ?? []).flatMap(({ id }) =>
      programs.serversOf(id).flatMap((s) => s.udpPorts ?? []),
    );
    return { ip, nodeIp: machine.ip, udpPorts, ingress, egress };
  }

  containerOf(pod: Pod, containerID: string): ContainerFacts | undefined {
    const runtime = this.#runtimeOn(pod.spec?.nodeName);
    if (!runtime) return undefined;
    const id = containerID.split('//')[1] ?? '';
    const isRunning = runtime.container(id)?.state === 'running';
    const spec = runtime.state.specs.get(id);
    const timing = spec && startAndCost(spec, runtime.programs.serversOf(id));
    return { isRunning, env: spec?.env, ...timing };
  }

  failuresOn(node: string | undefined): FailureInternals | undefined {
    const runtime = this.#runtimeOn(node);
    return runtime && failureInternals(runtime);
  }

  nodeServing(ingress: Ingress): string | undefined {
    return this.#cluster.sim.actors.find(
      (a) => a instanceof IngressControllerActor && a.up && a.ingress.serves(ingress),
    )?.machine;
  }

  processesVersion(): number {
    return this.#cluster.sim.lifecycle;
  }

  socketsVersion(): number {
    return this.#cluster.runtimes.reduce((sum, r) => sum + r.containerd.state.servers.version, 0);
  }

  tablesVersion(): number {
    const { fabric } = this.#cluster;
    const tables = this.#cluster.present().map((m) => fabric.byName(m.name)?.firewall.state.table);
    if (tables.some((table, i) => table !== this.#tables[i])) this.#tablesVersion++;
    this.#tables = tables;
    return this.#tablesVersion;
  }

  runtimeVersion(node: string): number | undefined {
    const { state, processes } = this.#runtimeOn(node) ?? {};
    return state && state.servers.version + state.pods.version + processes!.state.reasons.version;
  }

  #isPowered(name: string): boolean {
    return this.#cluster.kernels[this.#indexOf(name)]?.up ?? false;
  }

  #runtimeOn(node: string | undefined): Containerd | undefined {
    const actor = this.#cluster.runtimes[this.#indexOf(node)];
    return actor?.up ? actor.containerd : undefined;
  }

  /** Returns -1 for a machine that does not exist or was removed. */
  #indexOf(name = ''): number {
    const { machines, removed } = this.#cluster;
    if (this.#indexes.of !== machines) {
      const byName = new Map(machines.map((m, i) => [m.name, i]));
      this.#indexes = { of: machines, byName };
    }
    return removed.includes(name) ? -1 : (this.#indexes.byName.get(name) ?? -1);
  }
}
