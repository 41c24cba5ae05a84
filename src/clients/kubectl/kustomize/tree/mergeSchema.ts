import type { Tree } from './Tree.ts';
import { scalarAt } from './Tree.ts';

/**
 * Where a strategic merge patch merges lists. kustomize has the schemas of Kubernetes 1.21 built
 * in, so this table differs from the API server's: in a newer kind or field, every list is replaced.
 */
export interface MergeSchema {
  /** The keys that identify an item of this list; none for a list of scalars. */
  readonly keys?: readonly string[];
  /** The fields of this mapping, or of each item of this list. */
  readonly fields?: Readonly<Record<string, MergeSchema>>;
}

type Fields = NonNullable<MergeSchema['fields']>;

const by = (...keys: string[]): MergeSchema => ({ keys });
const map = (fields: Fields): MergeSchema => ({ fields });

const metadata = map({ finalizers: by(), ownerReferences: by('uid') });
const status = map({ conditions: by('type') });
const CONTAINER = {
  env: by('name'),
  volumeMounts: by('mountPath'),
  volumeDevices: by('devicePath'),
};
const containers = {
  keys: ['name'],
  fields: { ...CONTAINER, ports: by('containerPort', 'protocol') },
};
const POD_SPEC = map({
  containers,
  initContainers: containers,
  ephemeralContainers: { keys: ['name'], fields: CONTAINER },
  hostAliases: by('ip'),
  imagePullSecrets: by('name'),
  topologySpreadConstraints: by('topologyKey', 'whenUnsatisfiable'),
  volumes: {
    keys: ['name'],
    fields: { ephemeral: map({ volumeClaimTemplate: map({ metadata }) }) },
  },
});
const template = map({ metadata, spec: POD_SPEC });
const WORKLOAD = { spec: map({ template }), status };

/** Rows of group, versions, kinds, and their fields besides `metadata`. */
const KINDS: readonly (readonly [string, string, string, Fields?])[] = [
  ['', 'v1', 'Binding ConfigMap Endpoints Event LimitRange PersistentVolume ResourceQuota Secret'],
  ['', 'v1', 'Namespace PersistentVolumeClaim', { status }],
  ['', 'v1', 'Pod', { spec: POD_SPEC, status: map({ ...status.fields, podIPs: by('ip') }) }],
  ['', 'v1', 'PodTemplate', { template }],
  ['', 'v1', 'ReplicationController', WORKLOAD],
  ['', 'v1', 'Service', { spec: map({ ports: by('port', 'protocol') }), status }],
  ['', 'v1', 'ServiceAccount', { secrets: by('name') }],
  [
    '',
    'v1',
    'Node',
    { spec: map({ podCIDRs: by() }), status: map({ ...status.fields, addresses: by('type') }) },
  ],
  ['apps/', 'v1', 'DaemonSet Deployment ReplicaSet StatefulSet', WORKLOAD],
  ['apps/', 'v1', 'ControllerRevision'],
  ['batch/', 'v1', 'Job', WORKLOAD],
  [
    'batch/',
    'v1 v1beta1',
    'CronJob',
    { spec: map({ jobTemplate: map({ metadata, spec: WORKLOAD.spec }) }) },
  ],
  [
    'admissionregistration.k8s.io/',
    'v1 v1beta1',
    'MutatingWebhookConfiguration ValidatingWebhookConfiguration',
    { webhooks: by('name') },
  ],
  ['apiextensions.k8s.io/', 'v1 v1beta1', 'CustomResourceDefinition'],
  ['apiregistration.k8s.io/', 'v1 v1beta1', 'APIService', { status }],
  ['autoscaling/', 'v1 v2beta1 v2beta2', 'HorizontalPodAutoscaler'],
  ['certificates.k8s.io/', 'v1 v1beta1', 'CertificateSigningRequest'],
  ['coordination.k8s.io/', 'v1 v1beta1', 'Lease'],
  ['discovery.k8s.io/', 'v1 v1beta1', 'EndpointSlice'],
  ['events.k8s.io/', 'v1 v1beta1', 'Event'],
  ['extensions/', 'v1beta1', 'Ingress'],
  ['flowcontrol.apiserver.k8s.io/', 'v1beta1', 'FlowSchema PriorityLevelConfiguration'],
  ['networking.k8s.io/', 'v1 v1beta1', 'Ingress IngressClass'],
  ['networking.k8s.io/', 'v1', 'NetworkPolicy'],
  ['node.k8s.io/', 'v1 v1beta1', 'RuntimeClass'],
  ['policy/', 'v1 v1beta1', 'PodDisruptionBudget', { status }],
  ['policy/', 'v1beta1', 'PodSecurityPolicy'],
  ['rbac.authorization.k8s.io/', 'v1 v1beta1', 'ClusterRole ClusterRoleBinding Role RoleBinding'],
  ['scheduling.k8s.io/', 'v1 v1beta1', 'PriorityClass'],
  ['storage.k8s.io/', 'v1 v1beta1', 'CSIDriver StorageClass VolumeAttachment'],
  ['storage.k8s.io/', 'v1 v1beta1', 'CSINode', { spec: map({ drivers: by('name') }) }],
  ['storage.k8s.io/', 'v1beta1', 'CSIStorageCapacity'],
];

const SCHEMAS = new Map<string, MergeSchema>();
for (const [group, versions, kinds, fields] of KINDS) {
  for (const version of versions.split(' '))
    for (const kind of kinds.split(' '))
      SCHEMAS.set(`${group}${version} ${kind}`, map({ metadata, ...fields }));
}

/** Returns the schema for the `apiVersion` and `kind` of a node, if kustomize has one built in. */
export function schemaOf(node: Tree | undefined): MergeSchema | undefined {
  return SCHEMAS.get(`${scalarAt(node, 'apiVersion')} ${scalarAt(node, 'kind')}`);
}

const CLUSTER_SCOPED =
  /^(?:APIService|CSIDriver|CSINode|CertificateSigningRequest|ClusterRole(?:Binding)?|CustomResourceDefinition|FlowSchema|IngressClass|(?:Mutating|Validating)WebhookConfiguration|Namespace|Node|PersistentVolume|PriorityClass|PriorityLevelConfiguration|RuntimeClass|StorageClass|VolumeAttachment)$/;

/** Returns whether kustomize lists a kind as cluster-scoped. It sets a namespace on every other kind. */
export function isClusterScoped(apiVersion: string, kind: string): boolean {
  return CLUSTER_SCOPED.test(kind) && SCHEMAS.has(`${apiVersion} ${kind}`);
}
