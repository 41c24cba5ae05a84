import type { Service } from '../../../../engine/api/core/service/fields.ts';
import type { ObjectRow } from '../../../../protocol/rows.ts';

/** The settings of a load generator. */
export interface LoadChoice {
  readonly rate: number;
  readonly connections: number;
  readonly keepAlive: boolean;
}

function pod(name: string, labels: object, container: object): object {
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, labels },
    spec: { terminationGracePeriodSeconds: 1, containers: [{ name: 'main', ...container }] },
  };
}

/** Name of the Pod that sends load to a Service. */
export function loadPodOf(service: string): string {
  return `load-${service}`;
}

/** Returns the first TCP port under a Service's name. A headless name leads straight to the Pods. */
export function loadPort({ spec }: Service): number | undefined {
  const first = spec?.ports?.find((p) => (p.protocol ?? 'TCP') === 'TCP');
  const direct = spec?.clusterIP === 'None' && typeof first?.targetPort === 'number';
  return direct ? first.targetPort : first?.port;
}

/** A Pod that sends requests to a Service, run after run: each run's summary is in its log. */
export function loadManifest(service: string, port: number, c: LoadChoice): readonly object[] {
  const url = port === 80 ? `http://${service}` : `http://${service}:${port}`;
  const flags = `-qps ${c.rate} -c ${c.connections} -t 30s -keepalive=${c.keepAlive}`;
  const command = ['sh', '-c', `while true; do fortio load ${flags} ${url}; done`];
  const container = { image: 'nicolaka/netshoot', command };
  return [pod(loadPodOf(service), { app: loadPodOf(service) }, container)];
}

/** Label of a Pod that was taken out of a Service: the Service's name. */
export const LEFT = 'left';

/** Things that go wrong with an endpoint, each made of ordinary objects. */
export const SCENES = ['refuses', 'silent', 'crashes'] as const;
export type Scene = (typeof SCENES)[number];

/**
 * One more endpoint of a Service that does not serve: its process does not listen, or ends again
 * and again, or a NetworkPolicy lets nothing through to it. It has no readiness probe, so it counts
 * as ready while it runs.
 */
export function sceneManifest(service: ObjectRow, scene: Scene): readonly object[] {
  const name = `${service.name}-${scene}`;
  const labels = { ...service.selector, scene: name };
  const deaf = { image: 'busybox:1.36', command: ['sleep', '1d'] };
  if (scene === 'refuses') return [pod(name, labels, deaf)];
  if (scene === 'crashes') {
    return [pod(name, labels, { ...deaf, command: ['sh', '-c', 'sleep 5; exit 1'] })];
  }
  const policy = {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: { name },
    spec: { podSelector: { matchLabels: { scene: name } }, policyTypes: ['Ingress'] },
  };
  return [policy, pod(name, labels, { image: 'nginx:1.27' })];
}
