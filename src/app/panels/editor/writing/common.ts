/** The fields that most manifests set, by struct and in their usual order. */
export const COMMON_FIELDS: Readonly<Record<string, string>> = {
  ObjectMeta: 'name labels namespace annotations',
  'PodTemplateSpec.metadata': 'labels annotations',
  root: 'apiVersion kind metadata spec stringData data type rules subjects',
  PodSpec:
    'volumes initContainers restartPolicy serviceAccountName nodeSelector tolerations affinity',
  Container:
    'image ports env envFrom resources command args volumeMounts readinessProbe livenessProbe',
  ContainerPort: 'name protocol',
  EnvVarSource: 'configMapKeyRef secretKeyRef fieldRef',
  EnvFromSource: 'configMapRef secretRef',
  ResourceRequirements: 'requests limits',
  VolumeResourceRequirements: 'requests',
  Probe: 'httpGet tcpSocket exec initialDelaySeconds periodSeconds failureThreshold',
  Volume: 'configMap secret persistentVolumeClaim emptyDir hostPath',
  StatefulSetSpec: 'serviceName replicas volumeClaimTemplates',
  JobSpec: 'completions parallelism backoffLimit',
  ServiceSpec: 'selector ports type',
  ServicePort: 'targetPort name protocol nodePort',
  ServiceBackendPort: 'number',
  IngressSpec: 'rules ingressClassName tls',
  PersistentVolumeClaimSpec: 'accessModes resources storageClassName',
  PersistentVolumeSpec: 'capacity accessModes storageClassName hostPath nfs',
  NetworkPolicySpec: 'podSelector policyTypes ingress egress',
  NetworkPolicyPort: 'port',
  MetricSpec: 'resource',
  MetricTarget: 'averageUtilization',
  HTTPRouteSpec: 'parentRefs hostnames rules',
  backendRefs: 'port weight',
};

/** The fields of which a struct may have only one. */
export const EXCLUSIVE_FIELDS: ReadonlyMap<string, RegExp> = new Map([
  ['EnvVar', /^value(?:From)?$/],
  ['EnvVarSource', /Ref$/],
  ['EnvFromSource', /Ref$/],
  ['Probe', /^(?:httpGet|tcpSocket|exec|grpc)$/],
  ['Volume', /^(?!name$)/],
  ['ServiceBackendPort', /^(?:name|number)$/],
  ['PodDisruptionBudgetSpec', /^(?:minAvailable|maxUnavailable)$/],
]);

/** Well-known images of the catalogue. */
export const COMMON_IMAGES = `nginx:1.27 busybox:1.36 httpd:2.4 redis:7 postgres:17 mysql:8.4 mariadb:11
  wordpress:6 alpine:3.21 ubuntu:24.04 traefik/whoami:v1.11 stefanprodan/podinfo:6.14.1
  hashicorp/http-echo:1.0 gcr.io/google-samples/hello-app:1.0`;

/** Values of fields for which the schema lists none. */
export const COMMON_VALUES: Readonly<Record<string, string>> = {
  'Container.image': COMMON_IMAGES,
  'PodSpec.initContainers.restartPolicy': 'Always',
  pathType: 'Prefix Exact ImplementationSpecific',
  accessModes: 'ReadWriteOnce ReadOnlyMany ReadWriteMany ReadWriteOncePod',
  'quantity.cpu': '100m 250m 500m',
  'quantity.memory': '64Mi 128Mi 256Mi 512Mi 1Gi',
  'quantity.storage': '1Gi 5Gi 10Gi',
  'Secret.type': 'Opaque kubernetes.io/tls kubernetes.io/dockerconfigjson kubernetes.io/basic-auth',
  'ServiceSpec.clusterIP': 'None',
  'ObjectFieldSelector.fieldPath': 'metadata.name metadata.namespace',
  'EnvVarSource.fieldRef.fieldPath': 'metadata.name metadata.namespace spec.nodeName status.podIP',
  topologyKey: 'kubernetes.io/hostname topology.kubernetes.io/zone',
  'HorizontalPodAutoscalerSpec.scaleTargetRef.apiVersion': 'apps/v1',
  'HorizontalPodAutoscalerSpec.scaleTargetRef.kind': 'Deployment StatefulSet',
  'MetricSpec.type': 'Resource ContainerResource Pods Object External',
  'MetricTarget.type': 'Utilization AverageValue Value',
  'ResourceMetricSource.name': 'cpu memory',
  'LimitRangeItem.type': 'Container Pod PersistentVolumeClaim',
  'PolicyRule.verbs': 'get list watch create update patch delete',
  'RoleRef.apiGroup': 'rbac.authorization.k8s.io',
  'RoleBinding.roleRef.kind': 'Role ClusterRole',
  'ClusterRoleBinding.roleRef.kind': 'ClusterRole',
  'Subject.kind': 'ServiceAccount User Group',
  'listeners.protocol': 'HTTP HTTPS',
};

/** The keys of maps of quantities. The others have `cpu` and `memory`. */
export const QUANTITY_KEYS: Readonly<Record<string, string>> = {
  'VolumeResourceRequirements.requests': 'storage',
  'VolumeResourceRequirements.limits': 'storage',
  'PersistentVolumeSpec.capacity': 'storage',
  hard: 'pods requests.cpu requests.memory limits.cpu limits.memory',
};
