import type { BrokenApp } from './BrokenApp.ts';
import { CPU_REQUEST, edited, inNginx, plus, withAutoscaler } from './smallApp.ts';

const WITHOUT_SERVICE = `webhooks:
  - name: label.example.com
    admissionReviewVersions: [v1]
    sideEffects: None
    clientConfig:
      service: { namespace: default, name: hook, path: /add-label }
    rules:
      - { operations: [CREATE], apiGroups: [''], apiVersions: [v1], resources: [secrets] }`;

/** Returns a manifest with the Pod `keeper`, which patches an object whenever that has changed. */
function withController(object: string, patch: string, manifest?: string): string {
  const line = `kubectl get ${object} --watch -o name | while read -r name; do kubectl patch $name -p "${patch}"; done`;
  const containers = [{ name: 'main', image: 'bitnami/kubectl', command: ['bash', '-c', line] }];
  return plus(
    {
      'v1 ServiceAccount keeper': '',
      'rbac.authorization.k8s.io/v1 RoleBinding keeper':
        'roleRef: { kind: ClusterRole, name: edit }\nsubjects: [{ kind: ServiceAccount, name: keeper }]',
      'v1 Pod keeper': `spec: ${JSON.stringify({ serviceAccountName: 'keeper', containers })}`,
    },
    manifest,
  );
}

/** The cases of webhooks and of the user's controllers. */
export const EXTENSION_APPS: readonly BrokenApp[] = [
  {
    id: 'webhook-fails',
    object: 'ValidatingWebhookConfiguration/label',
    sentence:
      'The API server cannot call the webhook label.example.com, so it rejects the matching requests. The ValidatingWebhookConfiguration label refers to the Service default/hook, which does not exist.',
    does: 'type',
    manifest: plus({
      'admissionregistration.k8s.io/v1 ValidatingWebhookConfiguration label': WITHOUT_SERVICE,
    }),
    seconds: 5,
  },
  {
    id: 'controller-loops',
    object: 'ConfigMap/default/counter',
    sentence:
      'An endless loop: the controller keeper reacts to its own writes. It changes data.count of ConfigMap counter every time, and its own watch reports that change. Write only values that stay the same while nothing else changes.',
    does: 'inspect',
    manifest: withController(
      'configmap counter',
      'data: {count: v$((++n))}',
      plus({ 'v1 ConfigMap counter': '' }, ''),
    ),
    seconds: 20,
  },
  {
    id: 'hpa-overridden',
    addon: 'metrics-server',
    object: 'Deployment/default/web',
    sentence:
      'The HPA and the controller keeper both set the replicas of web. Whenever the HPA scales it to 3, it is set back to 2. Leave replicas to the HPA.',
    does: 'inspect',
    manifest: withController(
      'deployment web',
      'spec: {replicas: 2}',
      edited('minReplicas: 2', 'minReplicas: 3', withAutoscaler('web', inNginx(CPU_REQUEST))),
    ),
    seconds: 70,
  },
];
