import { templatePath, WORKLOAD_RESOURCES } from '../../../../engine/api/helpers/podTemplate.ts';
import { isMap } from '../../../../go/json/jsonValue.ts';
import { entryData, scalarAt, type YamlEntry } from './scanYaml.ts';

/** Where a value is written, and how to find the objects that it can refer to. */
export interface Referrer {
  readonly root: YamlEntry;
  /** The map that has the field. */
  readonly map: YamlEntry;
  /** Looks in the document's Namespace unless it gets another. '' is for kinds that have none. */
  readonly find: (kinds: readonly string[], namespace?: string) => Promise<readonly unknown[]>;
}

type Gather = (from: Referrer) => Promise<readonly unknown[]> | readonly unknown[];

const WORKLOADS = [...WORKLOAD_RESOURCES.keys(), 'Pod'];

/** Returns the values at some paths, through any lists. A text being written can have any shape. */
function pick(objects: readonly unknown[], ...paths: readonly string[]): readonly unknown[] {
  return paths.flatMap((path) =>
    path
      .split('.')
      .reduce((all, key) => all.flatMap((at) => (isMap(at) && at[key]) || []), objects),
  );
}

function templates(objects: readonly unknown[]): readonly unknown[] {
  return objects.flatMap((object) => {
    const [kind] = pick([object], 'kind');
    const path = typeof kind === 'string' && templatePath(kind);
    return path ? path.reduce<readonly unknown[]>((at, key) => pick(at, key), [object]) : [];
  });
}

const containersIn = (pods: readonly unknown[]) =>
  pick(pods, 'spec.containers', 'spec.initContainers');

const ownPod = ({ root }: Referrer) => templates([entryData(root)]);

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

/** Returns the object that a map names, or all of the kind until it names one. */
async function namedBy({ find }: Referrer, kind: string, map: YamlEntry | undefined) {
  const name = scalarAt(map, 'name') || scalarAt(map, 'secretName');
  const all = await find([kind], scalarAt(map, 'namespace') || undefined);
  return all.filter((object) => !name || pick([object], 'metadata.name')[0] === name);
}

async function dataKeys(from: Referrer, kind: string, map: YamlEntry | undefined) {
  const maps = pick(await namedBy(from, kind, map), 'data', 'stringData', 'binaryData');
  return maps.filter(isMap).flatMap((data) => Object.keys(data));
}

const portsIn = (containers: readonly unknown[]) =>
  pick(containers, 'ports.containerPort', 'ports.name');

const ownPorts: Gather = ({ map }) => {
  let container = map;
  while (container.parent && !/containers$/i.test(container.parent.key))
    container = container.parent;
  return portsIn([entryData(container)]);
};

const selectedPorts =
  (path: string): Gather =>
  async ({ root, find }) => {
    const wanted = pick([entryData(root)], path)
      .filter(isMap)
      .flatMap((map) => Object.entries(map));
    const selected = templates(await find(WORKLOADS)).filter((pod) => {
      const [labels] = pick([pod], 'metadata.labels');
      return wanted.every(([key, value]) => isMap(labels) && labels[key] === value);
    });
    return portsIn(pick(selected, 'spec.containers'));
  };

const backendPorts =
  (key: string): Gather =>
  async (from) =>
    pick(await namedBy(from, 'Service', from.map.parent), `spec.ports.${key}`);

/** The values that a field can refer to. */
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
    ...pick([entryData(from.root)], 'spec.volumeClaimTemplates.metadata.name'),
  ],
  'Volume.name': (from) => {
    const defined = pick(ownPod(from), 'spec.volumes.name');
    return pick(containersIn(ownPod(from)), 'volumeMounts.name').filter(
      (name) => !defined.includes(name),
    );
  },
  'Container.image': async ({ find }) =>
    pick(containersIn(templates(await find(WORKLOADS))), 'image'),
  'HTTPGetAction.port': ownPorts,
  'TCPSocketAction.port': ownPorts,
  'ServicePort.targetPort': selectedPorts('spec.selector'),
  'NetworkPolicyIngressRule.ports.port': selectedPorts('spec.podSelector.matchLabels'),
  'ServiceBackendPort.number': backendPorts('port'),
  'ServiceBackendPort.name': backendPorts('name'),
  'backendRefs.port': async (from) =>
    pick(await namedBy(from, 'Service', from.map), 'spec.ports.port'),
};

const podLabels: Gather = async ({ find }) =>
  pick(templates(await find(WORKLOADS)), 'metadata.labels');

const clusterLabels =
  (kind: string): Gather =>
  async ({ find }) =>
    pick(await find([kind], ''), 'metadata.labels');

/** The maps of labels that a map has to match. */
export const LABEL_REFERENCES: Readonly<Record<string, Gather>> = {
  'ServiceSpec.selector': podLabels,
  'PodSpec.nodeSelector': clusterLabels('Node'),
  'PersistentVolumeClaimSpec.selector.matchLabels': clusterLabels('PersistentVolume'),
  'PodTemplateSpec.metadata.labels': ({ root }) =>
    pick([entryData(root)], 'spec.selector.matchLabels'),
  'LabelSelector.matchLabels': (from) => {
    const { key } = from.map;
    if (key === 'namespaceSelector') return clusterLabels('Namespace')(from);
    const isOwn = key === 'selector' && WORKLOAD_RESOURCES.has(scalarAt(from.root, 'kind'));
    return isOwn ? pick(ownPod(from), 'metadata.labels') : podLabels(from);
  },
};
