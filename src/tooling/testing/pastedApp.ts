import { plus } from './smallApp.ts';

function tier(name: string, { replicas = 1, port = 80 }, container: string, pod = '') {
  const labels = `{ app: ${name} }`;
  return {
    [`apps/v1 Deployment ${name} market`]: `spec:
  replicas: ${replicas}
  selector: { matchLabels: ${labels} }
  template:
    metadata: { labels: ${labels} }
    spec: { ${pod}containers: [{ name: main, ports: [{ containerPort: ${port} }], ${container} }] }`,
    [`v1 Service ${name} market`]: `spec: { selector: ${labels}, ports: [{ port: ${port} }] }`,
  };
}

/** An application as a learner pastes it: three tiers with settings and data, and an Ingress without a controller. */
export const PASTED_APP = plus(
  {
    'v1 Namespace market': '',
    'v1 ConfigMap settings market': 'data: { CURRENCY: EUR }',
    'v1 Secret keys market': 'stringData: { TOKEN: example }',
    'v1 PersistentVolumeClaim carts market':
      'spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }',
    ...tier(
      'front',
      { replicas: 3, port: 80 },
      'image: nginx:1.27, readinessProbe: { httpGet: { port: 80 } }',
    ),
    ...tier(
      'orders',
      { replicas: 2, port: 3000 },
      'image: example/orders:1, envFrom: [{ configMapRef: { name: settings } }, { secretRef: { name: keys } }]',
    ),
    ...tier(
      'cache',
      { replicas: 1, port: 6379 },
      'image: redis:7, volumeMounts: [{ name: carts, mountPath: /data }]',
      'volumes: [{ name: carts, persistentVolumeClaim: { claimName: carts } }], ',
    ),
    'networking.k8s.io/v1 Ingress market market':
      'spec: { defaultBackend: { service: { name: front, port: { number: 80 } } } }',
    'networking.k8s.io/v1 NetworkPolicy orders market':
      'spec: { podSelector: { matchLabels: { app: orders } }, ingress: [{ from: [{ podSelector: { matchLabels: { app: front } } }] }] }',
    'autoscaling/v2 HorizontalPodAutoscaler orders market':
      'spec: { scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: orders }, minReplicas: 2, maxReplicas: 4 }',
  },
  '',
);
