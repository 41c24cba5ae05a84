const below = (key: string, ...parts: readonly string[]): string =>
  [`${key}:`, ...parts].join('\n').replaceAll('\n', '\n  ');

const spec = (...parts: readonly string[]): string => below('spec', ...parts);

const LABELS = below('labels', 'app: <1:web>');
const SERVER = spec(
  below(
    'containers',
    '- name: <1:web>',
    '  image: <2:nginx:1.27>',
    '  ports:',
    '    - containerPort: <3:80>',
  ),
);
const PODS = [
  below('selector', below('matchLabels', 'app: <1:web>')),
  below('template', below('metadata', LABELS), SERVER),
];
const TASK = below(
  'containers',
  '- name: <1:hello>',
  '  image: <2:busybox:1.36>',
  '  command: [<3:echo, hello>]',
);
const JOB = spec(below('template', spec('restartPolicy: Never', TASK)));

const INGRESS = `rules:
  - host: <2:web.example.com>
    http:
      paths:
        - path: /
          pathType: Prefix
          backend:
            service:
              name: <3:web>
              port:
                number: <4:80>`;

const ROUTE = `parentRefs:
  - name: <2:web>
rules:
  - backendRefs:
      - name: <3:web>
        port: <4:80>`;

const AUTOSCALER = `scaleTargetRef:
  apiVersion: apps/v1
  kind: Deployment
  name: <2:web>
minReplicas: 1
maxReplicas: <3:5>
metrics:
  - type: Resource
    resource:
      name: cpu
      target:
        type: Utilization
        averageUtilization: <4:50>`;

const POLICY = `podSelector:
  matchLabels:
    app: <2:web>
ingress:
  - from:
      - podSelector:
          matchLabels:
            app: <3:client>`;

const ROLE = `- apiGroups: [""]
  resources: [<2:pods>]
  verbs: [get, list, watch]`;

const RBAC = 'rbac.authorization.k8s.io';

/** A kind, its API version, a name, and the fields after `metadata`. */
const ROWS: readonly (readonly [string, string, string, ...string[]])[] = [
  ['Pod', 'v1', 'web', SERVER],
  ['Deployment', 'apps/v1', 'web', spec('replicas: 2', ...PODS)],
  [
    'Service',
    'v1',
    'web',
    spec(below('selector', 'app: <2:web>'), below('ports', '- port: 80', '  targetPort: <3:80>')),
  ],
  ['ConfigMap', 'v1', 'settings', below('data', '<2:GREETING>: <3:hello>')],
  ['Secret', 'v1', 'login', below('stringData', '<2:password>: <3:change-me>')],
  ['Ingress', 'networking.k8s.io/v1', 'web', spec(INGRESS)],
  [
    'PersistentVolumeClaim',
    'v1',
    'data',
    spec(
      below('accessModes', '- ReadWriteOnce'),
      below('resources', below('requests', 'storage: <2:1Gi>')),
    ),
  ],
  ['Namespace', 'v1', 'dev'],
  ['StatefulSet', 'apps/v1', 'web', spec('serviceName: <1:web>', 'replicas: 2', ...PODS)],
  ['DaemonSet', 'apps/v1', 'web', spec(...PODS)],
  ['Job', 'batch/v1', 'hello', JOB],
  ['CronJob', 'batch/v1', 'hello', spec('schedule: "*/5 * * * *"', below('jobTemplate', JOB))],
  ['HorizontalPodAutoscaler', 'autoscaling/v2', 'web', spec(AUTOSCALER)],
  ['NetworkPolicy', 'networking.k8s.io/v1', 'web', spec(POLICY)],
  ['HTTPRoute', 'gateway.networking.k8s.io/v1', 'web', spec(ROUTE)],
  ['ServiceAccount', 'v1', 'web'],
  ['Role', `${RBAC}/v1`, 'reader', below('rules', ROLE)],
  [
    'RoleBinding',
    `${RBAC}/v1`,
    'reader',
    below('roleRef', `apiGroup: ${RBAC}`, 'kind: Role', 'name: <2:reader>'),
    below('subjects', '- kind: ServiceAccount', '  name: <3:web>'),
  ],
];

/**
 * A whole object for each common kind, the most common first. Tab visits the places `${1:web}` by
 * their numbers, and those with one number change together.
 */
export const SKELETONS: ReadonlyMap<string, string> = new Map(
  ROWS.map(([kind, version, name, ...fields]) => {
    const metadata = below('metadata', `name: <1:${name}>`, ...(kind === 'Pod' ? [LABELS] : []));
    const text = [`apiVersion: ${version}`, `kind: ${kind}`, metadata, ...fields].join('\n');
    return [kind, text.replaceAll('<', '${').replaceAll('>', '}')];
  }),
);
