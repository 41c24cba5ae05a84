import { AUTHORITY_PEM } from '../../../engine/api/certificates/placeholders.ts';
import type { ConfigMap } from '../../../engine/api/core/configmap/fields.ts';
import { PLACEHOLDER_CERTIFICATE } from '../../../engine/api/core/serviceaccount/token.ts';
import { CLUSTER_ADMINS, clusterInfo } from '../../../engine/api/kubeadm/joinManifests.ts';
import { CLUSTER_ENDPOINT } from '../../../engine/api/kubeconfig/clusterEndpoint.ts';
import { prefixEnd, prefixOf } from '../../../engine/apiserver/storage.ts';
import type { KeyValue } from '../../../engine/etcd/EtcdApi.ts';
import { base64Encode } from '../../../engine/go/base64.ts';
import type { PMap } from '../../../engine/sim/PMap.ts';
import type { SavedState } from '../../../engine/sim/state.ts';
import { loaded } from './addDiskAndServers.ts';

type Store = PMap<string, KeyValue>;

/** The fields that hold the stored objects, by process and part. */
const STORES: Readonly<Record<string, string>> = {
  'etcd etcd': 'kvs',
  'kube-apiserver apiserver': 'cache',
};

const BINDING_UID = '6b756265-6164-4d00-8000-61646d696e73';

function setData(store: Store, entry: KeyValue, data: ConfigMap['data']): void {
  const old = entry.value as ConfigMap;
  store.set(entry.key, { ...entry, value: { ...old, data: { ...old.data, ...data } } });
}

function replaceEmptyCertificates(store: Store, resource: string, encode = (pem: string) => pem) {
  const [prefix, empty] = [prefixOf(resource, ''), encode(PLACEHOLDER_CERTIFICATE)];
  const outdated: KeyValue[] = [];
  store.range(prefix, prefixEnd(prefix), (entry) => {
    if ((entry.value as ConfigMap).data?.['ca.crt'] === empty) outdated.push(entry);
  });
  for (const entry of outdated) setData(store, entry, { 'ca.crt': encode(AUTHORITY_PEM) });
}

/** A `cluster-info` without the authority tells such a cluster from one whose binding was deleted. */
function admitKubeadmAdmin(store: Store): void {
  const info = store.get(`${prefixOf('configmaps', 'kube-public')}cluster-info`);
  const { object } = CLUSTER_ADMINS;
  const key = prefixOf('clusterrolebindings', '') + object.metadata!.name;
  const { metadata, data } = (info?.value ?? {}) as ConfigMap;
  if (!info || store.has(key) || /authority-data: \S{200}/.test(data?.['kubeconfig'] ?? '')) return;
  const own = { uid: BINDING_UID, creationTimestamp: metadata?.creationTimestamp };
  store.set(key, { ...info, key, value: { ...object, metadata: { ...object.metadata, ...own } } });
  setData(store, info, (clusterInfo(CLUSTER_ENDPOINT, AUTHORITY_PEM).object as ConfigMap).data);
}

/**
 * The first releases published an empty certificate as the cluster's authority, and had no binding for
 * the user of `admin.conf`. Every copy of the objects changes at once, so no control plane has to run.
 */
export function publishAuthority(program: string, part: string, state: SavedState): SavedState {
  const field = STORES[`${program} ${part}`];
  if (!field) return state;
  const store = loaded<KeyValue>(state[field]);
  replaceEmptyCertificates(store, 'configmaps');
  replaceEmptyCertificates(store, 'secrets', base64Encode);
  admitKubeadmAdmin(store);
  return { ...state, [field]: store.snap() };
}
