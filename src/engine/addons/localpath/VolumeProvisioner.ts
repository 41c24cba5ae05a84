import type { PersistentVolumeClaim } from '../../api/core/persistentvolumeclaim/fields.ts';
import type { PersistentVolume } from '../../api/core/persistentvolume/fields.ts';
import type { StorageClass } from '../../api/storage/storageclass/fields.ts';
import type { Answer, ApiClient } from '../../client/ApiClient.ts';
import { EventRecorder } from '../../client/EventRecorder.ts';
import { Informer, keyOfObject } from '../../client/Informer.ts';
import type { Actor, Part } from '../../sim/Actor.ts';
import { PMap } from '../../sim/PMap.ts';
import type { StepsOf } from '../../sim/Steps.ts';
import { MS } from '../../sim/time.ts';
import {
  isStorageDriver,
  PROVISIONED_BY,
  PROVISIONER,
  isServedProvisioner,
} from '../../api/storage/provisioners.ts';

/** Annotation that requests provisioning; written by the persistent volume controller. */
const ASKED = 'volume.kubernetes.io/storage-provisioner';
const SELECTED_NODE = 'volume.kubernetes.io/selected-node';
const VOLUMES = '/api/v1/persistentvolumes';

/** Time to create a folder; an assumption, not a Kubernetes value. */
const BUILD_US = 300 * MS;

declare module '../../sim/Steps.ts' {
  interface Steps extends StepsOf<'provisioner', VolumeProvisioner> {}
}

/**
 * Creates a folder on the chosen node for each claim of its StorageClass, and deletes it with the
 * claim.
 * Models: kubernetes-csi/external-provisioner, rancher/local-path-provisioner
 */
export class VolumeProvisioner implements Part {
  readonly state = {
    /** Claims (`namespace/name`) whose volume is being made. */
    making: new PMap<string, true>(),
  };
  readonly handlers = {
    make: (key: string) => this.#make(key),
    classed: (a: Answer<string>) => this.#classed(a),
    made: (a: Answer<string>) => this.#made(a),
    gone: (_: Answer) => undefined,
  };
  readonly #actor: Actor;
  readonly #api: ApiClient;
  readonly #events: EventRecorder;
  readonly #claims: Informer<PersistentVolumeClaim>;

  constructor(actor: Actor, api: ApiClient) {
    this.#actor = actor;
    this.#api = api;
    this.#events = new EventRecorder(actor, 'provisionerEvents', api, PROVISIONER);
    this.#claims = new Informer(actor, 'claims', api, { path: '/api/v1/persistentvolumeclaims' });
    this.#claims.onEvent({ add: (c) => this.#seen(c), update: (_, c) => this.#seen(c) });
    const volumes = new Informer<PersistentVolume>(actor, 'volumes', api, { path: VOLUMES });
    volumes.onEvent({ add: (v) => this.#release(v), update: (_, v) => this.#release(v) });
  }

  onStart(): void {
    this.state.making.clear();
  }

  #seen(c: PersistentVolumeClaim): void {
    const key = keyOfObject(c);
    if (!isServedProvisioner(c.metadata?.annotations?.[ASKED] ?? '')) return;
    if (c.spec?.volumeName || c.metadata?.deletionTimestamp || this.state.making.has(key)) return;
    if (c.spec?.selector) {
      const error = `failed to provision volume with StorageClass "${c.spec.storageClassName}": claim.Spec.Selector is not supported`;
      return this.#recordEvent(c, 'ProvisioningFailed', error);
    }
    this.state.making.set(key, true);
    const message = `External provisioner is provisioning volume for claim "${key}"`;
    this.#recordEvent(c, 'Provisioning', message);
    this.#actor.after(BUILD_US, 'provisioner.make', key);
  }

  #make(key: string): void {
    const name = this.#claims.get(key)?.spec?.storageClassName ?? '';
    const path = `/apis/storage.k8s.io/v1/storageclasses/${name}`;
    this.#api.request({ method: 'GET', path }, 'provisioner.classed', key);
  }

  #classed({ response, data: key }: Answer<string>): void {
    const c = this.#claims.get(key);
    if (!c || response.code !== 200) return void this.state.making.delete(key);
    this.#api.create(VOLUMES, volumeFor(c, response.body as StorageClass), 'provisioner.made', key);
  }

  #made({ response, data: key }: Answer<string>): void {
    this.state.making.delete(key);
    const c = this.#claims.get(key);
    if (!c || response.code !== 201) return;
    const { name = '' } = (response.body as PersistentVolume).metadata ?? {};
    this.#recordEvent(c, 'ProvisioningSucceeded', `Successfully provisioned volume ${name}`);
  }

  /** Deletes a released volume whose reclaim policy is Delete. */
  #release(v: PersistentVolume): void {
    const ours = v.metadata?.annotations?.[PROVISIONED_BY] === PROVISIONER;
    if (!ours || v.status?.phase !== 'Released' || v.metadata?.deletionTimestamp) return;
    if (v.spec?.persistentVolumeReclaimPolicy !== 'Delete') return;
    const [term] = v.spec.nodeAffinity?.required?.nodeSelectorTerms ?? [];
    const runtime = this.#actor.sim.find(`${term?.matchExpressions?.[0]?.values?.[0]}/containerd`);
    const path = v.spec.hostPath?.path;
    if (runtime && path) this.#actor.send(runtime, 'containerd.removeHostPath', path);
    const handle = v.spec.csi?.volumeHandle;
    // Every runtime reaches the shared storage.
    const any =
      handle && this.#actor.sim.actors.find((a) => a.up && a.name.endsWith('/containerd'));
    if (any) this.#actor.send(any, 'containerd.removeVolume', handle);
    this.#api.delete(`${VOLUMES}/${v.metadata?.name}`, {}, 'provisioner.gone', undefined);
  }

  #recordEvent(c: PersistentVolumeClaim, reason: string, message: string): void {
    const { name = '', namespace = '', uid = '', resourceVersion = '' } = c.metadata ?? {};
    const kind = 'PersistentVolumeClaim';
    const about = { apiVersion: 'v1', kind, name, namespace, uid, resourceVersion };
    const type = reason === 'ProvisioningFailed' ? 'Warning' : 'Normal';
    this.#events.record({ about, type, reason, message });
  }
}

function volumeFor(c: PersistentVolumeClaim, of: StorageClass): PersistentVolume {
  const { name = '', namespace = '', uid = '' } = c.metadata ?? {};
  const volume = `pvc-${uid}`;
  const node = c.metadata?.annotations?.[SELECTED_NODE];
  const only = { key: 'kubernetes.io/hostname', operator: 'In' as const, values: [node ?? ''] };
  const affinity = { required: { nodeSelectorTerms: [{ matchExpressions: [only] }] } };
  const path = `/var/lib/local-path/${volume}_${namespace}_${name}`;
  const { provisioner: driver = '' } = of;
  const source = isStorageDriver(driver)
    ? { csi: { driver, volumeHandle: volume } }
    : {
        hostPath: { path, type: 'DirectoryOrCreate' },
        ...(node === undefined ? {} : { nodeAffinity: affinity }),
      };
  return {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name: volume, annotations: { [PROVISIONED_BY]: PROVISIONER } },
    spec: {
      accessModes: c.spec?.accessModes ?? [],
      capacity: { storage: c.spec?.resources?.requests?.['storage'] ?? '0' },
      claimRef: { apiVersion: 'v1', kind: 'PersistentVolumeClaim', namespace, name, uid },
      ...source,
      persistentVolumeReclaimPolicy: of.reclaimPolicy ?? 'Delete',
      storageClassName: of.metadata?.name ?? '',
      volumeMode: 'Filesystem',
    },
  } as PersistentVolume;
}
