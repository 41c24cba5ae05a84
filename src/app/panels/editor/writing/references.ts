import { templatePath, WORKLOAD_RESOURCES } from '../../../../engine/api/helpers/podTemplate.ts';
import { asEntry, entryAt, pick, scalarAt, type YamlEntry } from './scanYaml.ts';
import { selectsLabels } from './selectsLabels.ts';

/** Where a value is written, and how to find the objects that it can refer to. */
export interface Referrer {
  readonly root: YamlEntry;
  /** The map that has the field. */
  readonly map: YamlEntry;
  /** Until a name or a selector is written, it can refer to any object. */
  readonly guesses: boolean;
  /** The Namespace of objects that name none. */
  readonly namespace: string;
  /** Looks in the document's Namespace unless it gets another. '' is everywhere. */
  readonly find: (kinds: readonly string[], namespace?: string) => Promise<readonly YamlEntry[]>;
}

type Gather = (from: Referrer) => Promise<readonly YamlEntry[]> | readonly YamlEntry[];

const WORKLOADS = [...WORKLOAD_RESOURCES.keys(), 'Pod'];

/** Returns the Pod templates of some objects. A Pod is its own. */
export function templates(objects: readonly YamlEntry[]): readonly YamlEntry[] {
  return objects.flatMap((object) => {
    const path = templatePath(scalarAt(object, 'kind'));
    return (path && entryAt(object, ...path)) ?? [];
  });
}

const containersIn = (pods: readonly YamlEntry[]) =>
  pick(pods, 'spec.containers', 'spec.initContainers');

const ownPod = ({ root }: Referrer) => templates([root]);

const names =
  (kind: string, namespace?: string): Gather =>
  async ({ find }) =>
    pick(await find([kind], namespace), 'metadata.name');

/** For a reference that has `kind` and `namespace` beside `name`. */
const namesByKind =
  (usual: string): Gather =>
  (from) => {
    const kind = scalarAt(from.map, 'kind') || usual;
    return names(
      kind,
      kind === 'ClusterRole' ? '' : scalarAt(from.map, 'namespace') || undefined,
    )(from);
  };

/** Returns the object that a map names. */
async function namedBy({ find, guesses }: Referrer, kind: string, map: YamlEntry | undefined) {
  const name = scalarAt(map, 'name') || scalarAt(map, 'secretName');
  const all = await find([kind], scalarAt(map, 'namespace') || undefined);
  return all.filter((object) => (name ? scalarAt(object, 'metadata', 'name') === name : guesses));
}

async function dataKeys(from: Referrer, kind: string, map: YamlEntry | undefined) {
  const maps = pick(await namedBy(from, kind, map), 'data', 'stringData', 'binaryData');
  return maps.flatMap(({ children }) => children);
}

const portsIn = (containers: readonly YamlEntry[]) =>
  pick(containers, 'ports.containerPort', 'ports.name');

const ownPorts: Gather = ({ map }) => {
  let container = map;
  while (container.parent && !/containers$/i.test(container.parent.key))
    container = container.parent;
  return portsIn([container]);
};

/** Returns the Pod templates that a Service or a NetworkPolicy is for. */
export async function selectedPods({
  root,
  find,
  guesses,
}: Referrer): Promise<readonly YamlEntry[]> {
  const [selector] = pick([root], 'spec.selector', 'spec.podSelector');
  const isUnwritten = scalarAt(root, 'kind') === 'Service' && !selector?.children.length;
  return templates(await find(WORKLOADS)).filter((pod) =>
    isUnwritten ? guesses : selectsLabels(selector, pick([pod], 'metadata.labels')),
  );
}

const selectedPorts: Gather = async (from) =>
  portsIn(pick(await selectedPods(from), 'spec.containers'));

const backendPorts =
  (key: string): Gather =>
  async (from) =>
    pick(await namedBy(from, 'Service', from.map.parent), `spec.ports.${key}`);

/** The entries that a field can refer to. A field named `key` refers to their keys, and any other to their values. */
export const REFERENCES: Readonly<Record<string, Gather>> = {
  namespace: names('Namespace', ''),
  nodeName: names('Node', ''),
  storageClassName: names('StorageClass', ''),
  ingressClassName: names('IngressClass', ''),
  gatewayClassName: names('GatewayClass', ''),
  priorityClassName: names('PriorityClass', ''),
  'PersistentVolumeClaimSpec.volumeName': names('PersistentVolume', ''),
  serviceAccountName: names('ServiceAccount'),
  serviceName: names('Service'),
  claimName: names('PersistentVolumeClaim'),
  secretName: names('Secret'),
  'PodSpec.imagePullSecrets.name': names('Secret'),
  'SecretEnvSource.name': names('Secret'),
  'SecretKeySelector.name': names('Secret'),
  'SecretProjection.name': names('Secret'),
  'ConfigMapEnvSource.name': names('ConfigMap'),
  'ConfigMapKeySelector.name': names('ConfigMap'),
  'ConfigMapProjection.name': names('ConfigMap'),
  'ConfigMapVolumeSource.name': names('ConfigMap'),
  'IngressServiceBackend.name': names('Service'),
  'CrossVersionObjectReference.name': namesByKind('Deployment'),
  'RoleBinding.roleRef.name': namesByKind('Role'),
  'ClusterRoleBinding.roleRef.name': names('ClusterRole', ''),
  'Subject.name': namesByKind('ServiceAccount'),
  'parentRefs.name': namesByKind('Gateway'),
  'backendRefs.name': namesByKind('Service'),
  'certificateRefs.name': namesByKind('Secret'),
  'parentRefs.sectionName': async (from) =>
    pick(await namedBy(from, 'Gateway', from.map), 'spec.listeners.name'),
  'ConfigMapKeySelector.key': (from) => dataKeys(from, 'ConfigMap', from.map),
  'SecretKeySelector.key': (from) => dataKeys(from, 'Secret', from.map),
  'KeyToPath.key': (from) => {
    const volume = from.map.parent?.parent;
    return dataKeys(from, volume?.key === 'secret' ? 'Secret' : 'ConfigMap', volume);
  },
  'VolumeMount.name': (from) => [
    ...pick(ownPod(from), 'spec.volumes.name'),
    ...pick([from.root], 'spec.volumeClaimTemplates.metadata.name'),
  ],
  'GRPCAction.port': ownPorts,
  'HTTPGetAction.port': ownPorts,
  'TCPSocketAction.port': ownPorts,
  'ServicePort.targetPort': selectedPorts,
  'NetworkPolicyIngressRule.ports.port': selectedPorts,
  'ServiceBackendPort.number': backendPorts('port'),
  'ServiceBackendPort.name': backendPorts('name'),
  'backendRefs.port': async (from) =>
    pick(await namedBy(from, 'Service', from.map), 'spec.ports.port'),
};

/** What completion offers: also values that need not match anything. */
export const SUGGESTED_VALUES: Readonly<Record<string, Gather>> = {
  ...REFERENCES,
  'Volume.name': (from) => {
    const defined = pick(ownPod(from), 'spec.volumes.name').map(({ value }) => value);
    return pick(containersIn(ownPod(from)), 'volumeMounts.name').filter(
      ({ value }) => !defined.includes(value),
    );
  },
  'Container.image': async ({ find }) =>
    pick(containersIn(templates(await find(WORKLOADS))), 'image'),
};

/** A policy's peer and a term of an affinity can name other Namespaces beside their selector. */
async function workloadsInReach({ find, map, namespace }: Referrer): Promise<readonly YamlEntry[]> {
  const selector = entryAt(map.parent, 'namespaceSelector');
  const listed = entryAt(map.parent, 'namespaces')?.children ?? [];
  if (!selector && listed.length === 0) return find(WORKLOADS);
  const [namespaces, workloads] = await Promise.all([find(['Namespace'], ''), find(WORKLOADS, '')]);
  return workloads.filter((workload) => {
    const name = scalarAt(workload, 'metadata', 'namespace') || namespace;
    const home = namespaces.filter((one) => scalarAt(one, 'metadata', 'name') === name);
    const labels = [
      ...pick(home, 'metadata.labels'),
      asEntry({ 'kubernetes.io/metadata.name': name }),
    ];
    return (
      listed.some(({ value }) => value === name) || (selector && selectsLabels(selector, labels))
    );
  });
}

const podLabels: Gather = async (from) =>
  pick(templates(await workloadsInReach(from)), 'metadata.labels');

const ownLabels: Gather = (from) => pick(ownPod(from), 'metadata.labels');

const clusterLabels =
  (kind: string): Gather =>
  async ({ find }) =>
    pick(await find([kind], ''), 'metadata.labels');

/** The maps of labels that a map has to match. */
export const LABEL_REFERENCES: Readonly<Record<string, Gather>> = {
  'ServiceSpec.selector': podLabels,
  'PodSpec.nodeSelector': clusterLabels('Node'),
  'PersistentVolumeClaimSpec.selector.matchLabels': clusterLabels('PersistentVolume'),
  'ReplicationControllerSpec.selector': ownLabels,
  'LabelSelector.matchLabels': (from) => {
    const { key, parent } = from.map;
    if (key === 'namespaceSelector') return clusterLabels('Namespace')(from);
    if (key === 'podSelector' || key === 'labelSelector') return podLabels(from);
    // Metrics, roles and webhooks have selectors too.
    if (parent?.key !== 'spec') return [];
    return WORKLOAD_RESOURCES.has(scalarAt(from.root, 'kind')) ? ownLabels(from) : podLabels(from);
  },
};

/** What completion offers: a template also takes the labels of a selector that was written first. */
export const SUGGESTED_LABELS: Readonly<Record<string, Gather>> = {
  ...LABEL_REFERENCES,
  'PodTemplateSpec.metadata.labels': ({ root }) => pick([root], 'spec.selector.matchLabels'),
};

/** Returns what a field must say to refer to an entry. */
export const referredText = (field: YamlEntry, { key, value }: YamlEntry): string =>
  field.key === 'key' ? key : value;
