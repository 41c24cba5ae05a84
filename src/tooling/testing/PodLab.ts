import type { Cluster } from '../../clients/library/api.ts';
import { createCluster } from '../../clients/library/library.ts';

/** A cluster with a client Pod, for tests of what runs in containers. */
export class PodLab {
  readonly cluster: Cluster;

  constructor(cluster: Cluster) {
    this.cluster = cluster;
  }

  /** Boots a cluster with two workers. */
  static async create(): Promise<PodLab> {
    const lab = new PodLab(await createCluster({ controlPlanes: 1, nodes: 2 }));
    await lab.start('client', '{ image: nicolaka/netshoot, args: [sleep, 1d] }');
    return lab;
  }

  /** Runs kubectl and returns both output streams. */
  async kubectl(line: string): Promise<string> {
    const { stdout, stderr } = await this.cluster.kubectl(line);
    return (stdout + stderr).trimEnd();
  }

  /** Applies a manifest and lets time pass. Throws when an object is refused. */
  async apply(manifest: string | object, wait = '10s'): Promise<void> {
    const { results } = await this.cluster.apply(manifest);
    const failed = results.find((result) => result.verb === 'failed');
    if (failed) throw new Error(failed.message);
    await this.cluster.advance(wait);
  }

  /** Creates a Pod. `container` is a flow mapping without a name, `spec` has further fields. */
  async start(name: string, container: string, spec = ''): Promise<void> {
    const containers = container.replace('{', '{ name: main,');
    await this.apply(
      `apiVersion: v1
kind: Pod
metadata: { name: ${name}, labels: { app: ${name} } }
spec: { terminationGracePeriodSeconds: 1, containers: [${containers}], ${spec} }`,
    );
  }

  /** Creates or updates a ConfigMap. */
  async configure(name: string, data: object, more: object = {}): Promise<void> {
    await this.apply(
      { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, data, ...more },
      '1s',
    );
  }

  /** Runs a script in the container `main` of a Pod. */
  sh(pod: string, script: string): Promise<string> {
    return this.kubectl(`exec ${pod} -c main -- sh -c '${script.replaceAll("'", "'\\''")}'`);
  }

  /** Returns a field of a Pod. */
  field(pod: string, path: string): Promise<string> {
    return this.kubectl(`get pod ${pod} -o jsonpath='{${path}}'`);
  }

  /** Requests `:PORT/PATH` of a Pod from the client. Returns the status (000 for none) and the body. */
  async get(pod: string, target = '', options = ''): Promise<string> {
    const url = `${await this.field(pod, '.status.podIP')}${target}`;
    const line = `exec client -- curl -s -w '%{http_code}' ${options} '${url}'`;
    const { stdout } = await this.cluster.kubectl(line);
    return `${stdout.slice(-3)} ${stdout.slice(0, -3)}`.trimEnd();
  }

  /** Returns the events of an object. */
  events(name: string): Promise<string> {
    return this.kubectl(`get events -A --field-selector involvedObject.name=${name}`);
  }
}
