/** The object that an API path or a registry key refers to. */
export interface ObjectRef {
  /** `pods`, `deployments` */
  readonly resource: string;
  readonly namespace: string;
  /** '' in the path of a collection. */
  readonly name: string;
  /** `status`, `binding`, `scale`; or ''. */
  readonly subresource: string;
}

const NOTHING: ObjectRef = { resource: '', namespace: '', name: '', subresource: '' };

function ofSegments(s: readonly string[]): ObjectRef {
  if (s[0] === 'namespaces' && s.length > 2) {
    const [, namespace = '', resource = '', name = '', subresource = ''] = s;
    return { resource, namespace, name, subresource };
  }
  const [resource = '', name = '', subresource = ''] = s;
  return { resource, namespace: '', name, subresource };
}

/**
 * Reads `/api/v1/namespaces/default/pods/ubuntu/status`, `/registry/pods/default/ubuntu`, and the
 * short `pods/default/ubuntu` and `default/ubuntu` of watch events and work alike.
 */
export function objectRef(path: string): ObjectRef {
  const s = path.split('/').filter((x) => x !== '');
  if (path.startsWith('/api/')) return ofSegments(s.slice(2));
  if (path.startsWith('/apis/')) return ofSegments(s.slice(3));
  if (path.startsWith('/registry/')) return ofRegistry(s.slice(1));
  if (path === '' || path.startsWith('/')) return NOTHING;
  return ofRegistry(s);
}

function ofRegistry(s: readonly string[]): ObjectRef {
  const parts = s[0]?.includes('.') === true ? s.slice(1) : s;
  if (parts.length === 2 && !parts[0]!.endsWith('s')) {
    return { ...NOTHING, namespace: parts[0]!, name: parts[1]! };
  }
  if (parts.length === 2) return { ...NOTHING, resource: parts[0]!, name: parts[1]! };
  const [resource = '', namespace = '', name = ''] = parts;
  return { ...NOTHING, resource, namespace, name };
}

/** Returns an object's name for captions: `default/ubuntu`, `worker-1`. */
export function fullName(o: Pick<ObjectRef, 'namespace' | 'name'>): string {
  return o.namespace === '' || o.name === '' ? o.name : `${o.namespace}/${o.name}`;
}

/** The kinds whose spelling does not follow from their resource. */
const IRREGULAR = [
  'APIService',
  'CertificateSigningRequest',
  'ClusterRole',
  'ClusterRoleBinding',
  'ConfigMap',
  'ControllerRevision',
  'CronJob',
  'CSIDriver',
  'CSINode',
  'CSIStorageCapacity',
  'CustomResourceDefinition',
  'DaemonSet',
  'DeviceClass',
  'Endpoints',
  'EndpointSlice',
  'FlowSchema',
  'GatewayClass',
  'HorizontalPodAutoscaler',
  'HTTPRoute',
  'Ingress',
  'IngressClass',
  'IPAddress',
  'LimitRange',
  'MutatingAdmissionPolicy',
  'MutatingAdmissionPolicyBinding',
  'MutatingWebhookConfiguration',
  'NetworkPolicy',
  'PersistentVolume',
  'PersistentVolumeClaim',
  'PodDisruptionBudget',
  'PodTemplate',
  'PriorityClass',
  'PriorityLevelConfiguration',
  'ReferenceGrant',
  'ReplicaSet',
  'ReplicationController',
  'ResourceClaim',
  'ResourceClaimTemplate',
  'ResourceQuota',
  'ResourceSlice',
  'RoleBinding',
  'RuntimeClass',
  'ServiceAccount',
  'ServiceCIDR',
  'StatefulSet',
  'StorageClass',
  'ValidatingAdmissionPolicy',
  'ValidatingAdmissionPolicyBinding',
  'ValidatingWebhookConfiguration',
  'VolumeAttachment',
  'VolumeAttributesClass',
];

const plural = (kind: string): string =>
  `${kind.toLowerCase()}s`
    .replace(/([^s])ss$/, '$1s')
    .replace(/sss$/, 'sses')
    .replace(/ys$/, 'ies');

const KIND_NAMES = new Map(IRREGULAR.map((kind) => [plural(kind), kind]));

/** The kind that a resource holds, as Kubernetes writes it. */
export function kindNameOf(resource: string): string {
  const one = resource.replace(/s$/, '');
  return KIND_NAMES.get(resource) ?? one.charAt(0).toUpperCase() + one.slice(1);
}
