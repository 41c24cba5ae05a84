import { isMap } from '../../go/json/jsonValue.ts';

/** Returns the values at a path of names; a list counts as its items. The manifest is not validated. */
function valuesAt(root: unknown, path: string): readonly unknown[] {
  let values = [root];
  for (const name of path.split('.'))
    values = values.flatMap((value) => (isMap(value) && value[name]) || []);
  return values;
}

const inContainers = (...paths: readonly string[]): readonly string[] =>
  ['initContainers', 'containers', 'ephemeralContainers'].flatMap((list) =>
    paths.map((path) => `${list}.${path}`),
  );

const SECRET_DRIVERS = ['cephfs', 'cinder', 'flexVolume', 'iscsi', 'rbd', 'scaleIO', 'storageos'];

/** The kubelet's name for each kind of reference, with its fields, in the order of its checks. */
const REFERENCES: Readonly<Record<string, readonly string[]>> = {
  serviceaccounts: ['serviceAccountName', 'serviceAccount'],
  secrets: [
    'imagePullSecrets.name',
    ...inContainers('envFrom.secretRef', 'env.valueFrom.secretKeyRef'),
    ...['secret', 'projected.sources.secret', 'azureFile', 'csi.nodePublishSecretRef'].map(
      (path) => `volumes.${path}`,
    ),
    ...SECRET_DRIVERS.map((driver) => `volumes.${driver}.secretRef`),
  ],
  configmaps: [
    ...inContainers('envFrom.configMapRef', 'env.valueFrom.configMapKeyRef'),
    'volumes.configMap',
    'volumes.projected.sources.configMap',
  ],
  resourceclaims: ['resourceClaims'],
  'csidrivers (via CSI volumes)': ['volumes.csi'],
  'endpoints (via glusterFS volumes)': ['volumes.glusterfs'],
  persistentvolumeclaims: ['volumes.persistentVolumeClaim'],
  'persistentvolumeclaims (via ephemeral volumes)': ['volumes.ephemeral'],
  'serviceaccounts (via projected volumes)': ['volumes.projected.sources.serviceAccountToken'],
  clustertrustbundles: ['volumes.projected.sources.clusterTrustBundle'],
  podcertificates: ['volumes.projected.sources.podCertificate'],
};

/** Returns the kind of API object that a Pod's spec refers to. Models: pkg/api/pod HasAPIObjectReference */
export function apiReference(spec: unknown): string | undefined {
  return Object.keys(REFERENCES).find((kind) =>
    REFERENCES[kind]!.some((path) => valuesAt(spec, path).length > 0),
  );
}

/** Returns the names of the objects of one kind that a Pod's spec refers to. */
export function referencedNames(
  spec: unknown,
  kind: 'secrets' | 'configmaps' | 'serviceaccounts' | 'persistentvolumeclaims',
): readonly unknown[] {
  return REFERENCES[kind]!.flatMap((path) => valuesAt(spec, path)).map((ref) =>
    isMap(ref) ? (ref['name'] ?? ref['secretName'] ?? ref['claimName']) : ref,
  );
}
