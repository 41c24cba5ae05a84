import { resolvesToText } from '../../../../engine/go/yaml/yamlScalar.ts';
import type { SkeletonNames } from './skeletonNames.ts';

const below = (key: string, ...parts: readonly string[]): string =>
  [`${key}:`, ...parts].join('\n').replaceAll('\n', '\n  ');

const spec = (...parts: readonly string[]): string => below('spec', ...parts);

const quoted = (text: string): string => (resolvesToText(text) ? text : `"${text}"`);

/** Tab stops at the first label. */
const selector = ({ labels }: SkeletonNames): readonly string[] =>
  labels.map(([key, value], n) => `${key}: ${n === 0 ? `<2:${quoted(value)}>` : quoted(value)}`);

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

const ingress = ({ service, servicePort }: SkeletonNames): string => `rules:
  - host: <2:${service}.example.com>
    http:
      paths:
        - path: /
          pathType: Prefix
          backend:
            service:
              name: <3:${service}>
              port:
                number: <4:${servicePort}>`;

const route = ({ gateway, service, servicePort }: SkeletonNames): string => `parentRefs:
  - name: <2:${gateway}>
rules:
  - backendRefs:
      - name: <3:${service}>
        port: <4:${servicePort}>`;

const autoscaler = ({ scalable }: SkeletonNames): string => `scaleTargetRef:
  apiVersion: apps/v1
  kind: ${scalable.kind}
  name: <2:${scalable.name}>
minReplicas: 1
maxReplicas: <3:5>
metrics:
  - type: Resource
    resource:
      name: cpu
      target:
        type: Utilization
        averageUtilization: <4:50>`;

const policy = (
  names: SkeletonNames,
): string => `${below('podSelector', below('matchLabels', ...selector(names)))}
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
type Row = readonly [string, string, string, ...string[]];

const rows = (names: SkeletonNames): readonly Row[] => [
  ['Pod', 'v1', 'web', SERVER],
  ['Deployment', 'apps/v1', 'web', spec('replicas: 2', ...PODS)],
  [
    'Service',
    'v1',
    names.workload,
    spec(
      below('selector', ...selector(names)),
      below('ports', '- port: <3:80>', `  targetPort: <4:${names.containerPort}>`),
    ),
  ],
  ['ConfigMap', 'v1', 'settings', below('data', '<2:GREETING>: <3:hello>')],
  ['Secret', 'v1', 'login', below('stringData', '<2:password>: <3:change-me>')],
  ['Ingress', 'networking.k8s.io/v1', names.service, spec(ingress(names))],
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
  ['HorizontalPodAutoscaler', 'autoscaling/v2', names.scalable.name, spec(autoscaler(names))],
  ['NetworkPolicy', 'networking.k8s.io/v1', names.workload, spec(policy(names))],
  ['HTTPRoute', 'gateway.networking.k8s.io/v1', names.service, spec(route(names))],
  ['ServiceAccount', 'v1', 'web'],
  ['Role', `${RBAC}/v1`, 'reader', below('rules', ROLE)],
  [
    'RoleBinding',
    `${RBAC}/v1`,
    'reader',
    below('roleRef', `apiGroup: ${RBAC}`, 'kind: Role', `name: <2:${names.role}>`),
    below('subjects', '- kind: ServiceAccount', `  name: <3:${names.account}>`),
  ],
];

/**
 * Returns a whole object for each common kind, the most common first. Tab visits the places `${1:web}` by
 * their numbers, and those with one number change together.
 */
export function skeletons(names: SkeletonNames): ReadonlyMap<string, string> {
  return new Map(
    rows(names).map(([kind, version, name, ...fields]) => {
      const metadata = below('metadata', `name: <1:${name}>`, ...(kind === 'Pod' ? [LABELS] : []));
      const text = [`apiVersion: ${version}`, `kind: ${kind}`, metadata, ...fields].join('\n');
      return [kind, text.replaceAll('<', '${').replaceAll('>', '}')];
    }),
  );
}
