import type { Target } from '../../../../protocol/parties.ts';
import { denyIngress } from './manifests.ts';

function pod(name: string, labels: object, container: object): object {
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, labels },
    spec: { terminationGracePeriodSeconds: 1, containers: [{ name: 'main', ...container }] },
  };
}

/** Label of a Pod that was taken out of a Service: the Service's name. */
export const LEFT = 'left';

/** Things that go wrong with an endpoint, each made of ordinary objects. */
export const BREAKAGES = ['refuses', 'silent', 'crashes'] as const;
export type Breakage = (typeof BREAKAGES)[number];

/**
 * One more endpoint of a Service that does not serve: its process does not listen, or ends again
 * and again, or a NetworkPolicy lets nothing through to it. It has no readiness probe, so it counts
 * as ready while it runs.
 */
export function brokenEndpoint(
  service: Pick<Target, 'name' | 'selector'>,
  scene: Breakage,
): readonly object[] {
  const name = `${service.name}-${scene}`;
  const labels = { ...service.selector, scene: name };
  const deaf = { image: 'busybox:1.36', command: ['sleep', '1d'] };
  if (scene === 'refuses') return [pod(name, labels, deaf)];
  if (scene === 'crashes') {
    return [pod(name, labels, { ...deaf, command: ['sh', '-c', 'sleep 5; exit 1'] })];
  }

  return [denyIngress(name, { scene: name }), pod(name, labels, { image: 'nginx:1.27' })];
}
