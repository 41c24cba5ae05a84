import type { Gvk } from '../ResourceId.ts';
import type { FieldTables, NameReference } from './FieldTables.ts';
import { mergeTables } from './FieldTables.ts';
import type { FieldSpec } from './Kustomization.ts';

/** Parses `Kind`, `Kind:group` or `Kind:group:version`. An empty part matches anything. */
function gvk(text: string): Gvk {
  const [kind = '', group = '', version = ''] = text.split(':');
  return { group, version, kind };
}

/** Returns a spec for each kind and path. Both are separated by spaces. */
function at(kinds: string, paths: string, create = false): FieldSpec[] {
  return kinds
    .split(' ')
    .flatMap((k) => paths.split(' ').map((path) => ({ ...gvk(k), path, create })));
}

const POD_SPECS: Readonly<Record<string, string>> = {
  Pod: 'spec',
  PodTemplate: 'template/spec',
  CronJob: 'spec/jobTemplate/spec/template/spec',
};

/** Like `at`, with paths below each kind's Pod spec. `*` is `containers` and `initContainers`. */
function inPods(kinds: string, paths: string): FieldSpec[] {
  const all = paths.replace(/\*(\S+)/g, 'containers$1 initContainers$1');
  return kinds.split(' ').flatMap((kind) => {
    const spec = POD_SPECS[kind.split(':')[0]!] ?? 'spec/template/spec';
    return at(kind, all.replace(/\S+/g, `${spec}/$&`));
  });
}

function references(kind: string, ...specs: FieldSpec[][]): NameReference {
  return { ...gvk(kind), fieldSpecs: specs.flat() };
}

function metadata(field: string, statefulSet: string): FieldSpec[] {
  const owners = `ReplicationController::v1 Deployment ReplicaSet DaemonSet ${statefulSet} Job:batch`;
  const inJob = `spec/jobTemplate/metadata/${field} spec/jobTemplate/spec/template/metadata/${field}`;
  return [
    ...at('', `metadata/${field}`, true),
    ...at(owners, `spec/template/metadata/${field}`, true),
    ...at('CronJob:batch', inJob, true),
  ];
}

const TEMPLATE_LABELS = [
  ...metadata('labels', 'StatefulSet:apps'),
  ...at('StatefulSet:apps', 'spec/volumeClaimTemplates[]/metadata/labels', true),
];

const POD_SELECTORS = ['podAffinity', 'podAntiAffinity']
  .flatMap((affinity) => [
    `affinity/${affinity}/preferredDuringSchedulingIgnoredDuringExecution/podAffinityTerm`,
    `affinity/${affinity}/requiredDuringSchedulingIgnoredDuringExecution`,
  ])
  .concat('topologySpreadConstraints')
  .map((term) => `${term}/labelSelector/matchLabels`)
  .join(' ');

const WORKLOADS = 'Deployment DaemonSet StatefulSet Job CronJob';
const CONFIG_USERS = `Pod::v1 PodTemplate ReplicaSet ${WORKLOADS}`;
const POD_OWNERS = `Pod ReplicationController ${WORKLOADS}`;
const SCALED = 'Deployment ReplicationController ReplicaSet StatefulSet';
const RBAC = 'rbac.authorization.k8s.io';
const BINDINGS = `RoleBinding:${RBAC} ClusterRoleBinding:${RBAC}`;
const ADMISSION = 'admissionregistration.k8s.io';
const NGINX = 'metadata/annotations/nginx.ingress.kubernetes.io\\/';

const NAME_REFERENCES = [
  ...SCALED.split(' ').map((kind) =>
    references(kind, at('HorizontalPodAutoscaler', 'spec/scaleTargetRef/name')),
  ),
  references(
    'ConfigMap::v1',
    inPods(CONFIG_USERS, 'volumes/configMap/name volumes/projected/sources/configMap/name'),
    inPods(CONFIG_USERS, '*/env/valueFrom/configMapKeyRef/name */envFrom/configMapRef/name'),
    at('Node', 'spec/configSource/configMap'),
    at('Role ClusterRole', 'rules/resourceNames'),
    at('Ingress', `${NGINX}fastcgi-params-configmap`),
  ),
  references(
    'Secret::v1',
    inPods(CONFIG_USERS, 'volumes/secret/secretName volumes/projected/sources/secret/name'),
    inPods(CONFIG_USERS, '*/env/valueFrom/secretKeyRef/name */envFrom/secretRef/name'),
    inPods(CONFIG_USERS, 'imagePullSecrets/name'),
    at('Ingress', `spec/tls/secretName ${NGINX}auth-secret ${NGINX}auth-tls-secret`),
    at('Ingress', 'metadata/annotations/ingress.kubernetes.io\\/auth-secret'),
    at('ServiceAccount', 'imagePullSecrets/name'),
    at('StorageClass', 'parameters/secretName parameters/secretRef'),
    at('StorageClass', 'parameters/adminSecretName parameters/userSecretName'),
    at('Role ClusterRole', 'rules/resourceNames'),
    inPods('Service:serving.knative.dev:v1', 'containers/env/valueFrom/secretKeyRef/name'),
    at('PersistentVolume', 'spec/azureFile/secretName'),
  ),
  references(
    'Service::v1',
    at('StatefulSet:apps', 'spec/serviceName'),
    at('Ingress', 'spec/rules/http/paths/backend/serviceName spec/backend/serviceName'),
    at('Ingress', 'spec/rules/http/paths/backend/service/name spec/defaultBackend/service/name'),
    at('APIService:apiregistration.k8s.io', 'spec/service/name'),
    at(`ValidatingWebhookConfiguration:${ADMISSION}`, 'webhooks/clientConfig/service'),
    at(`MutatingWebhookConfiguration:${ADMISSION}`, 'webhooks/clientConfig/service'),
  ),
  references(`Role:${RBAC}`, at(`RoleBinding:${RBAC}`, 'roleRef/name')),
  references(`ClusterRole:${RBAC}`, at(BINDINGS, 'roleRef/name')),
  references(
    'ServiceAccount::v1',
    at(BINDINGS, 'subjects'),
    inPods(POD_OWNERS, 'serviceAccountName'),
  ),
  references(
    'PersistentVolumeClaim::v1',
    inPods(POD_OWNERS, 'volumes/persistentVolumeClaim/claimName'),
  ),
  references(
    'PersistentVolume::v1',
    at('PersistentVolumeClaim', 'spec/volumeName'),
    at('ClusterRole', 'rules/resourceNames'),
  ),
  references(
    'StorageClass:storage.k8s.io:v1',
    at('PersistentVolume PersistentVolumeClaim', 'spec/storageClassName'),
    at('StatefulSet', 'spec/volumeClaimTemplates/spec/storageClassName'),
  ),
  references('PriorityClass:scheduling.k8s.io:v1', inPods(POD_OWNERS, 'priorityClassName')),
  references(
    `ValidatingAdmissionPolicy:${ADMISSION}`,
    at(`ValidatingAdmissionPolicyBinding:${ADMISSION}`, 'spec/policyName'),
  ),
];

const TABLES: FieldTables = {
  namePrefix: at('', 'metadata/name'),
  nameSuffix: at('', 'metadata/name'),
  namespace: [
    ...at('Namespace', 'metadata/name', true),
    ...at('APIService:apiregistration.k8s.io', 'spec/service/namespace', true),
    ...at(
      'CustomResourceDefinition:apiextensions.k8s.io',
      'spec/conversion/webhook/clientConfig/service/namespace',
    ),
  ],
  commonAnnotations: metadata('annotations', 'StatefulSet'),
  templateLabels: TEMPLATE_LABELS,
  commonLabels: [
    ...at('Service::v1 ReplicationController::v1', 'spec/selector', true),
    ...at('Deployment ReplicaSet DaemonSet StatefulSet:apps', 'spec/selector/matchLabels', true),
    ...inPods('Deployment:apps StatefulSet:apps', POD_SELECTORS),
    ...at('Job:batch PodDisruptionBudget:policy', 'spec/selector/matchLabels'),
    ...at('CronJob:batch', 'spec/jobTemplate/spec/selector/matchLabels'),
    ...['', 'ingress/from/', 'egress/to/'].flatMap((peer) =>
      at('NetworkPolicy:networking.k8s.io', `spec/${peer}podSelector/matchLabels`),
    ),
    ...TEMPLATE_LABELS,
  ],
  images: ['spec', 'spec/template/spec'].flatMap((spec) =>
    ['containers[]/image', 'initContainers[]/image', 'volumes[]/image/reference'].flatMap((path) =>
      at('', `${spec}/${path}`, true),
    ),
  ),
  replicas: at(SCALED, 'spec/replicas', true),
  nameReference: NAME_REFERENCES,
  varReference: [
    ...inPods(
      `Pod ReplicaSet ${WORKLOADS}`,
      '*/args */command */env/value */volumeMounts/mountPath',
    ),
    ...inPods('Pod ReplicaSet Deployment DaemonSet Job', 'volumes/nfs/server'),
    ...at('CronJob', 'spec/jobTemplate/spec/template/volumes/nfs/server'),
    ...at('Deployment', 'spec/template/metadata/annotations'),
    ...at('Ingress', 'spec/rules/host spec/tls/hosts spec/tls/secretName'),
    ...at('Service', 'spec/ports/port spec/ports/targetPort'),
    ...at('StatefulSet', 'spec/volumeClaimTemplates/spec/nfs/server'),
    ...at('PersistentVolume', 'spec/nfs/server'),
    ...at('', 'metadata/labels metadata/annotations'),
  ],
};

/** The fields that kustomize knows. Its gaps are kept: `ingressClassName` is never renamed. */
export const BUILT_IN_TABLES = mergeTables({}, TABLES);
