import { shellWord } from '../../engine/shell/text/quoting.ts';
import { post } from './networkWorld.ts';
import { TerminalLab } from './TerminalLab.ts';

/** The cluster IP of the Service `web`. */
export const WEB_IP = '10.96.41.127';

const PACKAGES = 'iproute2 net-tools iputils-ping traceroute tcpdump';

/** A Pod with its node. They get their addresses in the order in which they are listed. */
type Placed = readonly [pod: string, node: string];

/** A cluster with the addresses of the recordings in `e2e/recordings/golden/podnetwork`, and without CoreDNS. */
export class PodNetworkLab extends TerminalLab {
  /** `client` is 10.244.5.2, `web-1` 10.244.5.3 and `web-2` 10.244.2.2. A third server on cp-1 is 10.244.3.2. */
  static async create(hasThird = false, port = 80): Promise<PodNetworkLab> {
    const lab = new PodNetworkLab();
    await lab.run('kubectl -n kube-system delete deploy/coredns svc/kube-dns; sleep 40');
    const ranges = [hasThird ? '10.244.3.0/24' : '', '10.244.5.0/24', '10.244.2.0/24'];
    lab.cluster.runtimes.forEach(({ cni }, i) => {
      cni.configure(ranges[i]!);
      cni.state.lastReserved = '';
    });
    const pods: Placed[] = [
      ['client', 'worker-1'],
      ['web-1', 'worker-1'],
      ['web-2', 'worker-2'],
    ];
    if (hasThird) pods.push(['web-3', 'cp-1']);
    for (const pod of pods) await lab.#start(pod, port);
    await lab.run(
      `kubectl expose pod web-1 --name=web --selector=app=web --port=80 --target-port=${port} --cluster-ip=${WEB_IP}; sleep 3`,
    );
    return lab;
  }

  get cluster() {
    return this.driver.run.cluster;
  }

  /** Returns the line that runs a command on a node or in a Pod. */
  lineFor(host: string, command: string): string {
    const isNode = /^(worker|cp)-/.test(host);
    if (isNode && command.startsWith('busybox '))
      return `kubectl debug node/${host} -q -i --image=busybox -- ${command} 2> /dev/null`;
    if (isNode) return `ssh ${host} ${shellWord(command)}`;
    const container = command.startsWith('busybox ') ? 'busybox' : 'debian';
    return `kubectl exec ${host} -c ${container} -- sh -c ${shellWord(command)}`;
  }

  async on(host: string, command: string): Promise<string> {
    const output = await this.run(this.lineFor(host, command));
    return output.replace(/^command terminated with exit code.*\n/m, '');
  }

  /** Makes one Pod the only endpoint of the Service. */
  async serveBy(pod: string): Promise<void> {
    await this.run(
      `kubectl patch service web -p '{"spec":{"selector":{"name":"${pod}"}}}'; sleep 3`,
    );
  }

  /** Does what `conntrack -F` does, on all nodes. */
  flushConnections(): void {
    for (const { kernel } of this.cluster.kernels) {
      kernel.touched();
      kernel.conntrack.delete(() => true);
    }
  }

  async #start([name, nodeName]: Placed, port: number): Promise<void> {
    const app = name.replace(/-\d/, '');
    const serve = `echo hello > /tmp/index.html; exec httpd -f -p ${port} -h /tmp`;
    const install = `apt-get install -y curl ${PACKAGES}; sleep infinity`;
    const containers = [
      { name: 'debian', image: 'debian', command: ['sh', '-c', install] },
      {
        name: 'busybox',
        image: 'busybox',
        command: ['sh', '-c', app === 'web' ? serve : 'sleep infinity'],
      },
    ];
    post(this.cluster, '/api/v1/namespaces/default/pods', {
      metadata: { name, labels: { app, name } },
      spec: { nodeName, containers },
    });
    await this.run(`kubectl wait --for=condition=Ready pod/${name}`);
  }
}
