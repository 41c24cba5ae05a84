import type { IpvsScheduler, TrafficFrom } from '../../engine/api/ClusterCommand.ts';
import type { Dataplane } from '../../engine/api/Dataplane.ts';
import { PROXY_MODES } from '../../engine/api/ProxyMode.ts';
import type { Cluster } from '../../engine/Cluster.ts';
import type { Flight } from '../../engine/network/path/Flight.ts';
import { SECOND } from '../../engine/sim/time.ts';
import type { RequestPath } from '../../protocol/requestPath.ts';
import { requestPaths } from '../../worker/answers/path/requestPaths.ts';
import { networked, post } from './networkWorld.ts';

const API = '/api/v1/namespaces/default';

/** Beginning in iptables, each mode follows each of the others once. */
export const MODE_TOUR = [0, 1, 2, 0, 2, 1, 3, 0, 3, 2, 3, 1].map((i) => PROXY_MODES[i]!);

/** Containers by what they do with a request. */
const SERVERS = {
  answers: { image: 'traefik/whoami:v1.11' },
  refuses: { image: 'nicolaka/netshoot', command: ['sleep', '1d'] },
  fails: {
    image: 'nginx',
    command: [
      'sh',
      '-c',
      `echo 'server { listen 80; location / { return 503; } }' > /etc/nginx/conf.d/default.conf; exec nginx -g 'daemon off;'`,
    ],
  },
};

/** A cluster of three workers, for tests of the paths of requests. */
export class PathWorld {
  readonly cluster: Cluster;

  constructor(seed: number) {
    this.cluster = networked(seed);
  }

  run(seconds: number): void {
    const { sim } = this.cluster;
    sim.runUntil(sim.now + seconds * SECOND);
  }

  /** Creates a Pod on a worker with the label `app`. */
  pod(name: string, worker: number, app = name, does: keyof typeof SERVERS = 'refuses'): void {
    const spec = { nodeName: `worker-${worker}`, containers: [{ name: 'c', ...SERVERS[does] }] };
    post(this.cluster, `${API}/pods`, { metadata: { name, labels: { app } }, spec });
  }

  /** Creates a Service, and a Pod that answers on each of `workers`. */
  service(name: string, workers: readonly number[], more: object = {}): void {
    const spec = { selector: { app: name }, ports: [{ port: 80 }], ...more };
    post(this.cluster, `${API}/services`, { metadata: { name }, spec });
    workers.forEach((worker, i) => this.pod(`${name}-${i}`, worker, name, 'answers'));
  }

  /** Denies the Pods of `app` all traffic in one direction, except DNS. */
  deny(app: string, direction: 'Ingress' | 'Egress'): void {
    const egress = direction === 'Egress' ? [{ ports: [{ port: 53, protocol: 'UDP' }] }] : [];
    post(this.cluster, '/apis/networking.k8s.io/v1/namespaces/default/networkpolicies', {
      metadata: { name: `${app}-deny` },
      spec: { podSelector: { matchLabels: { app } }, policyTypes: [direction], egress },
    });
  }

  mode(mode: Dataplane, scheduler: IpvsScheduler = 'rr'): void {
    this.cluster.command({ do: 'proxyMode', mode, scheduler });
    this.run(15);
  }

  /** Starts `curl` with a limit of three seconds, and returns the command's root. */
  start(from: TrafficFrom, url: string): number {
    return this.cluster.command({ do: 'traffic', from, command: ['curl', '-sm3', url] });
  }

  /** Sends a request and waits for its end. */
  curl(from: TrafficFrom, url: string): RequestPath & { readonly root: number } {
    const root = this.start(from, url);
    for (let i = 0; i < 40 && !this.cluster.traffic.result(root); i++) this.run(0.1);
    const requests = requestPaths(this.cluster, root);
    if (requests.length !== 1) throw new Error(`${requests.length} requests to ${url}`);
    return { ...requests[0]!, root };
  }

  /** Returns the recorded paths of a command's packets with a verb, such as `SYN`. */
  flights(root: number, verb: string): readonly Flight[] {
    const rows = this.cluster.sim.trace.caused(0);
    return rows.filter((r) => r.root === root && r.verb === verb).map((r) => r.body as Flight);
  }
}
