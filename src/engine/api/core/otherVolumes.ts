import { checkDescendingPath, checkOneOf } from '../meta/checks.ts';
import type { FieldError } from '../meta/FieldError.ts';
import { invalid, invalidEach, notSupported, required } from '../meta/FieldError.ts';
import { dns1123Label } from '../meta/names.ts';

/** The fields of a volume's source. */
type Source = Readonly<Record<string, unknown>>;

/** `persistent` is true for a PersistentVolume's source, false for a Pod's. */
type Check = (v: Source, path: string, out: FieldError[], persistent: boolean) => void;

/** Required fields of each type, in upstream's order. */
const REQUIRED: Readonly<Record<string, readonly string[]>> = {
  awsElasticBlockStore: ['volumeID'],
  azureDisk: ['diskName', 'diskURI'],
  azureFile: ['secretName', 'shareName'],
  cephfs: ['monitors'],
  cinder: ['volumeID'],
  flexVolume: ['driver'],
  gcePersistentDisk: ['pdName'],
  gitRepo: ['repository'],
  glusterfs: ['endpoints', 'path'],
  iscsi: ['targetPortal'],
  photonPersistentDisk: ['pdID'],
  portworxVolume: ['volumeID'],
  rbd: ['monitors', 'image'],
  scaleIO: ['gateway', 'system', 'volumeName'],
  storageos: ['volumeName'],
  vsphereVolume: ['volumePath'],
};

function isMissing(v: unknown): boolean {
  return v === undefined || v === null || v === '' || (Array.isArray(v) && v.length === 0);
}

function text(v: Source, k: string): string {
  return typeof v[k] === 'string' ? v[k] : '';
}

function checkLun(lun: unknown, path: string, out: FieldError[]): void {
  const n = Number(lun ?? 0);
  if (n < 0 || n > 255) out.push(invalid(path, n, 'must be between 0 and 255, inclusive'));
}

function checkPartition(v: Source, path: string, out: FieldError[]): void {
  const n = Number(v['partition'] ?? 0);
  const range = 'must be between 1 and 255, inclusive';
  if (n < 0 || n > 255) out.push(invalid(`${path}.partition`, n, range));
}

const checkSecret: Check = (v, path, out, persistent) => {
  const ref = v['secretRef'] as Source | undefined;
  if (!ref) return;
  for (const k of persistent ? ['name', 'namespace'] : ['name']) {
    if (isMissing(ref[k])) out.push(required(`${path}.secretRef.${k}`));
  }
};

const PREFIX = /^(?:iqn|eui|naa)/;
const INITIATOR = /^iqn.*|^eui.[0-9A-Za-z]{16}$|^naa.[0-9A-Za-z]{32}$/;
const QUALIFIED = /iqn\.\d{4}-\d{2}\.([0-9A-Za-z\-.]+)(:[^,;*&$|\s]+)$/;

function checkInitiator(name: string, path: string, out: FieldError[], persistent: boolean): void {
  const valid = INITIATOR.test(name) && (!name.startsWith('iqn') || QUALIFIED.test(name));
  const start = persistent || PREFIX.test(name) ? '' : ' starting with iqn, eui, or naa';
  if (!valid) out.push(invalid(path, name, `must be valid format${start}`));
}

const checkIscsi: Check = (v, path, out, persistent) => {
  const iqn = text(v, 'iqn');
  if (iqn === '') out.push(required(`${path}.iqn`));
  else checkInitiator(iqn, `${path}.iqn`, out, persistent);
  checkLun(v['lun'], `${path}.lun`, out);
  const secret = v['secretRef'] as Source | undefined;
  const asked = v['chapAuthDiscovery'] === true || v['chapAuthSession'] === true;
  if (asked && !secret) out.push(required(`${path}.secretRef`));
  if (persistent && secret && isMissing(secret['name'])) {
    out.push(required(`${path}.secretRef.name`));
  }
  if (v['initiatorName'] === undefined) return;
  checkInitiator(text(v, 'initiatorName'), `${path}.initiatorname`, out, persistent);
};

const checkFibreChannel: Check = (v, path, out) => {
  const [names, ids] = [!isMissing(v['targetWWNs']), !isMissing(v['wwids'])];
  const at = `${path}.targetWWNs`;
  if (!names && !ids) {
    out.push(required(at, 'must specify either targetWWNs or wwids, but not both'));
  }
  if (names && ids) {
    const why = 'targetWWNs and wwids can not be specified simultaneously';
    out.push(invalid(at, v['targetWWNs'], why));
  }
  if (!names) return;
  if (v['lun'] !== undefined) checkLun(v['lun'], `${path}.lun`, out);
  else out.push(required(`${path}.lun`, 'lun is required if targetWWNs is specified'));
};

const checkQuobyte: Check = (v, path, out) => {
  const pairs = 'must be a host:port pair or multiple pairs separated by commas';
  const registry = text(v, 'registry');
  const at = `${path}.registry`;
  if (registry === '') out.push(required(at, pairs));
  else if (text(v, 'tenant').length >= 65) {
    const why = 'must be a UUID and may not exceed a length of 64 characters';
    out.push(required(`${path}.tenant`, why));
  } else {
    for (const pair of registry.split(',')) {
      if (!/^(?:[^:[\]]*|\[[^[\]]*\]):[^:]*$/.test(pair)) out.push(invalid(at, registry, pairs));
    }
  }
  if (isMissing(v['volume'])) out.push(required(`${path}.volume`));
};

const checkFlocker: Check = (v, path, out) => {
  const [name, uuid] = [text(v, 'datasetName'), text(v, 'datasetUUID')];
  if (!name && !uuid) out.push(required(path, 'one of datasetName and datasetUUID is required'));
  if (name && uuid) {
    const why = 'datasetName and datasetUUID can not be specified simultaneously';
    out.push(invalid(path, 'resource', why));
  }
  if (name.includes('/')) out.push(invalid(`${path}.datasetName`, name, "must not contain '/'"));
};

const MANAGED =
  '/subscriptions/{sub-id}/resourcegroups/{group-name}/providers/microsoft.compute/disks/{disk-id}';
const BLOB = 'https://{account-name}.blob.core.windows.net/{container-name}/{disk-name}.vhd';

const checkAzureDisk: Check = (v, path, out) => {
  const kind = text(v, 'kind');
  const caching = ['None', 'ReadOnly', 'ReadWrite'];
  checkOneOf(text(v, 'cachingMode'), caching, `${path}.cachingMode`, out);
  checkOneOf(kind, ['Dedicated', 'Managed', 'Shared'], `${path}.kind`, out);
  const [start, form] = kind === 'Managed' ? ['/subscriptions/', MANAGED] : ['https://', BLOB];
  const uri = text(v, 'diskURI');
  if (!uri.startsWith(start)) out.push(notSupported(`${path}.diskURI`, uri, [form]));
};

/** Further checks of each type. */
const CHECKS: Readonly<Record<string, Check>> = {
  awsElasticBlockStore: checkPartition,
  azureDisk: checkAzureDisk,
  azureFile: (v, path, out, persistent) => {
    if (persistent && v['secretNamespace'] === '') out.push(required(`${path}.secretNamespace`));
  },
  cinder: checkSecret,
  fc: checkFibreChannel,
  flexVolume: (v, path, out) => {
    for (const k of Object.keys((v['options'] ?? {}) as Source)) {
      const domain = `.${k.split('/')[0]!.toLowerCase()}`;
      if (!domain.endsWith('.kubernetes.io') && !domain.endsWith('.k8s.io')) continue;
      const why = 'kubernetes.io and k8s.io namespaces are reserved';
      out.push(invalid(`${path}.options[${k}]`, k, why));
    }
  },
  flocker: checkFlocker,
  gcePersistentDisk: checkPartition,
  gitRepo: (v, path, out) => checkDescendingPath(text(v, 'directory'), `${path}.directory`, out),
  glusterfs: (v, path, out) => {
    const namespace = v['endpointsNamespace'];
    if (namespace === undefined) return;
    const empty = 'if the endpointnamespace is set, it must be a valid namespace name';
    const wrong = namespace === '' ? [empty] : dns1123Label(text(v, 'endpointsNamespace'));
    invalidEach(out, `${path}.endpointsNamespace`, namespace, wrong);
  },
  iscsi: checkIscsi,
  quobyte: checkQuobyte,
  storageos: (v, path, out, persistent) => {
    for (const k of ['volumeName', 'volumeNamespace']) {
      const name = text(v, k);
      if (name !== '') invalidEach(out, `${path}.${k}`, name, dns1123Label(name));
    }
    checkSecret(v, path, out, persistent);
  },
};

/**
 * Validates volume types that this cluster does not provide but objects may still use.
 * Models: pkg/apis/core/validation validateVolumeSource, ValidatePersistentVolumeSpec
 */
export function checkOtherVolume(
  type: string,
  source: object,
  path: string,
  { out, persistent }: { readonly out: FieldError[]; readonly persistent: boolean },
): void {
  const v = source as Source;
  const at = `${path}.${type === 'gcePersistentDisk' ? 'persistentDisk' : type}`;
  for (const k of REQUIRED[type] ?? []) if (isMissing(v[k])) out.push(required(`${at}.${k}`));
  CHECKS[type]?.(v, at, out, persistent);
}
