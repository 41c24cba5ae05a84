import AUTOSCALING from '../../scenarios/templates/autoscaling.yaml?raw';
import METRICS_SERVER from '../../scenarios/templates/metrics-server.yaml?raw';

const MANIFESTS = new Map([
  [
    'https://k8s.io/examples/application/php-apache.yaml',
    AUTOSCALING.split('---\n', 2).join('---\n'),
  ],
  [
    'https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml',
    METRICS_SERVER,
  ],
]);

/** Returns the gallery's equivalent of a manifest that the autoscaling walkthrough downloads. */
export function builtInManifest(url: string): string | undefined {
  return MANIFESTS.get(url);
}
