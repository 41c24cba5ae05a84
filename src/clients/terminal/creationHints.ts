import type { PodSpec } from '../../engine/api/core/pod/fields.ts';
import { templateOf } from '../../engine/api/helpers/podTemplate.ts';
import type { KubeObject } from '../../engine/api/meta/ObjectMeta.ts';
import { HOSTNAME_LABEL } from '../../engine/api/nodes/wantedNode.ts';
import { PROVISIONED_BY, PROVISIONER } from '../../engine/api/storage/provisioners.ts';
import { isOnInternet } from '../../engine/network/client/tools/NetAccess.ts';
import { shellWord } from '../../engine/shell/text/quoting.ts';
import type { Env } from '../kubectl/cli/Command.ts';
import type { Transport } from '../kubectl/client/Transport.ts';
import { designNotes } from '../kubectl/manifest/designNotes.ts';
import type { Json } from '../kubectl/print/read.ts';
import { listAt, mapAt, textAt, textsAt, valueAt } from '../kubectl/print/read.ts';
import { plainText } from '../../protocol/markup.ts';
import { missingNodeHint } from './missingNodeHint.ts';
import { standInHints } from './standInHints.ts';
import { startHints } from './startHints.ts';
import type { Workstation } from './Workstation.ts';

// Courses are written for real images, and often for one node or for nodes with other names.
// These hints say so when an object is created, because nothing fails with an error later.

const CLASSES = '/apis/storage.k8s.io/v1/storageclasses';
const VOLUMES = '/api/v1/persistentvolumes';
const CONTROL_PLANE = 'node-role.kubernetes.io/control-plane';

/** More nodes than any control plane has. */
const NODE_LIMIT = '10';

/** The objects that a command has written. */
interface Written {
  readonly created: KubeObject[];
  readonly updated: KubeObject[];
}

function collecting(transport: Transport, { created, updated }: Written): Transport {
  return {
    async request(request, signal) {
      const response = await transport.request(request, signal);
      if (request.query?.['dryRun']) return response;
      if (response.code === 201) created.push(response.body as KubeObject);
      if (response.code === 200 && /^(?:PATCH|PUT)$/.test(request.method))
        updated.push(response.body as KubeObject);
      return response;
    },
    watch: (request, onEvent, signal) => transport.watch(request, onEvent, signal),
    now: () => transport.now(),
    sleep: (us, signal) => transport.sleep(us, signal),
    isPatient: transport.isPatient,
    beforeApply: (objects) => transport.beforeApply?.(objects),
    skipped: transport.skipped,
  };
}

/** Returns the items of a list; undefined if the request fails. */
async function listed({ transport }: Workstation, path: string, query = {}) {
  const { code, body } = await transport.request({ method: 'GET', path, query });
  return code === 200 ? listAt(body, 'items') : undefined;
}

async function nodeHint(w: Workstation, name: string, spec: PodSpec): Promise<string> {
  const { nodeName, nodeSelector = {}, tolerations = [] } = spec;
  const labelSelector = Object.entries(nodeSelector)
    .map((pair) => pair.join('='))
    .join();
  if (!nodeName && !labelSelector) return '';
  const selector: Record<string, string> = nodeName
    ? { fieldSelector: `metadata.name=${nodeName}` }
    : { labelSelector };
  const nodes = await listed(w, '/api/v1/nodes', { ...selector, limit: NODE_LIMIT });
  if (!nodes) return '';
  if (nodes.length === 0) {
    const wanted = nodeName || nodeSelector[HOSTNAME_LABEL];
    // Other labels are often added afterwards, as the next step of an exercise.
    if (!wanted) return '';
    return `hint: no node matches ${nodeName || labelSelector}, so ${name} cannot run\n${missingNodeHint(w, wanted)}`;
  }
  if (nodeName || tolerations.some(({ key }) => !key || key === CONTROL_PLANE)) return '';
  return nodes.every((node) => listAt(node, 'spec.taints').some((t) => t['key'] === CONTROL_PLANE))
    ? `hint: ${name} selects only control plane nodes but does not tolerate their taint. Select a worker node instead, or add the label to one\n`
    : '';
}

async function claimsHint(w: Workstation, { metadata }: KubeObject, spec: PodSpec) {
  const claims = (spec.volumes ?? []).flatMap((v) => v.persistentVolumeClaim?.claimName ?? []);
  if (claims.length < 2) return '';
  const hosts = ((await listed(w, VOLUMES)) ?? [])
    .filter((volume) => textAt(volume, 'status.phase') === 'Bound')
    .filter((volume) => textAt(volume, 'spec.claimRef.namespace') === metadata?.namespace)
    .filter((volume) => claims.includes(textAt(volume, 'spec.claimRef.name')))
    .filter((volume) => mapAt(volume, 'metadata.annotations')[PROVISIONED_BY] === PROVISIONER)
    .flatMap((volume) => listAt(volume, 'spec.nodeAffinity.required.nodeSelectorTerms'))
    .flatMap((term) => textsAt(listAt(term, 'matchExpressions')[0], 'values'));
  return new Set(hosts).size > 1
    ? `hint: ${metadata?.name} uses volumes that are on different nodes, so it cannot be scheduled. To try it on a cluster with one worker, run "minikube start -p single --nodes 2"\n`
    : '';
}

/** Checks the host names in the required node affinity of a volume or a Pod. */
async function affinityHint(w: Workstation, object: KubeObject): Promise<string> {
  const required =
    valueAt(object, 'spec.nodeAffinity.required') ??
    templateOf(object)?.spec?.affinity?.nodeAffinity
      ?.requiredDuringSchedulingIgnoredDuringExecution;
  const terms = listAt(required, 'nodeSelectorTerms').map((term) =>
    listAt(term, 'matchExpressions').find(
      (e) => e['key'] === HOSTNAME_LABEL && e['operator'] === 'In',
    ),
  );
  const hosts = terms.flatMap((expression) => textsAt(expression, 'values'));
  if (hosts.length === 0 || terms.includes(undefined)) return '';
  const labelSelector = `${HOSTNAME_LABEL} in (${hosts.join()})`;
  return (await listed(w, '/api/v1/nodes', { labelSelector }))?.length === 0
    ? `hint: no node satisfies the node affinity of ${object.metadata?.name}\n${missingNodeHint(w, hosts[0]!)}`
    : '';
}

/** Returns the class of a claim that names no volume. */
async function storageClassOf(w: Workstation, claim: KubeObject) {
  if (claim.kind !== 'PersistentVolumeClaim' || textAt(claim, 'spec.volumeName')) return undefined;
  const name = textAt(claim, 'spec.storageClassName');
  return (await listed(w, CLASSES))?.find((one) => textAt(one, 'metadata.name') === name);
}

/** A course's cluster has no default class (kubeadm), or one that binds at once (minikube). */
async function defaultClassHint(
  w: Workstation,
  claim: KubeObject,
  own: Json | undefined,
  hasWorkload: boolean,
) {
  const name = textAt(claim, 'spec.storageClassName');
  if (own?.['provisioner'] !== PROVISIONER) return '';
  const hasFreeVolume = (await listed(w, VOLUMES))?.some(
    (volume) => !textAt(volume, 'spec.storageClassName') && !valueAt(volume, 'spec.claimRef'),
  );
  if (hasFreeVolume)
    return `hint: the claim ${claim.metadata?.name} uses the StorageClass ${name}. To bind it to your own PersistentVolume, recreate it with storageClassName: ""\n`;
  return own['volumeBindingMode'] === 'WaitForFirstConsumer' && !hasWorkload
    ? `note: with the StorageClass ${name}, a claim stays Pending until you create a Pod that uses it\n`
    : '';
}

/** The built-in provisioner accepts more than the one of kind and k3s, which it imitates. */
function localPathHint(claim: KubeObject, own: Json | undefined): string {
  if (!textAt(own, 'provisioner').endsWith('/local-path')) return '';
  const refused = [
    ...textsAt(claim, 'spec.accessModes').filter((mode) => mode.endsWith('Many')),
    textAt(claim, 'spec.volumeMode') === 'Block' && 'volumeMode: Block',
    textAt(own, 'volumeBindingMode') === 'Immediate' && 'Immediate binding',
  ].find(Boolean);
  return refused
    ? `note: the real local-path provisioner refuses ${refused}. Kubarium accepts it, but the volume is still a directory that other nodes cannot reach\n`
    : '';
}

/** Courses use the classes that their cloud or their storage operator provides. */
async function missingClassHint(w: Workstation, object: KubeObject): Promise<string> {
  const classOf = (one: unknown): string => textAt(one, 'spec.storageClassName');
  const claims =
    object.kind === 'PersistentVolumeClaim'
      ? [object]
      : listAt(object, 'spec.volumeClaimTemplates');
  const wanted = claims.map(classOf).filter((name) => name !== '');
  const classes = wanted.length > 0 && (await listed(w, CLASSES));
  const volumes = classes && (await listed(w, VOLUMES));
  if (!classes || !volumes) return '';
  const known = [...classes.map((one) => textAt(one, 'metadata.name')), ...volumes.map(classOf)];
  const name = wanted.find((one) => !known.includes(one));
  if (name === undefined) return '';
  const manifest = `{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: ${JSON.stringify(name)}}, provisioner: ${PROVISIONER}, volumeBindingMode: WaitForFirstConsumer}`;
  return `hint: the StorageClass ${name} does not exist, so claims that use it stay Pending. If your course material expects it to exist, create it with:\n  echo ${shellWord(manifest)} | kubectl apply -f -\n`;
}

async function ingressHint(w: Workstation, object: KubeObject): Promise<string> {
  if (object.kind !== 'Ingress') return '';
  const classes = await listed(w, '/apis/networking.k8s.io/v1/ingressclasses');
  const name = textAt(object, 'spec.ingressClassName') || 'nginx';
  if (name !== 'nginx' && classes?.every((one) => textAt(one, 'metadata.name') !== name))
    return `hint: no IngressClass is named ${name}. To use the built-in controller, run "minikube addons enable ingress" and set ingressClassName to nginx\n`;
  return classes?.length === 0
    ? 'hint: an Ingress has no effect without an ingress controller. To install one, run "minikube addons enable ingress"\n'
    : '';
}

function hostPathHint(volume: KubeObject): string {
  const isOnAnyNode = textAt(volume, 'spec.hostPath.path') && !valueAt(volume, 'spec.nodeAffinity');
  return volume.kind === 'PersistentVolume' && isOnAnyNode
    ? 'note: a hostPath volume is a separate directory on each node, so Pods on different nodes do not see the same files\n'
    : '';
}

function nfsHint({ volumes }: PodSpec): string {
  const server = volumes?.map((volume) => textAt(volume, 'nfs.server')).find(Boolean);
  return server
    ? `note: not modelled: the NFS server ${server} and its files. The volume starts as an empty directory that all nodes share\n`
    : '';
}

function usageHint({ kind }: KubeObject): string {
  return kind === 'HorizontalPodAutoscaler'
    ? 'note: CPU and memory usage are estimates in Kubarium. If your traffic causes too little load to trigger scaling, give the Pods an annotation such as "kubarium/cpu-per-request: 200ms"\n'
    : '';
}

function internetHint(object: KubeObject): string {
  const host = [
    textAt(object, 'spec.externalName'),
    ...listAt(object, 'subsets').flatMap((s) => listAt(s, 'addresses').map((a) => textAt(a, 'ip'))),
    ...listAt(object, 'endpoints').flatMap((endpoint) => textsAt(endpoint, 'addresses')),
  ].find(isOnInternet);
  return host
    ? `note: this cluster has no internet access, so requests to ${host} will fail\n`
    : '';
}

/** A database is often given its autoscaler by a later command. */
async function scaledStatefulSets(
  w: Workstation,
  object: KubeObject,
): Promise<readonly KubeObject[]> {
  if (textAt(object, 'spec.scaleTargetRef.kind') !== 'StatefulSet') return [];
  const path = `/apis/apps/v1/namespaces/${object.metadata?.namespace}/statefulsets`;
  const fieldSelector = `metadata.name=${textAt(object, 'spec.scaleTargetRef.name')}`;
  const found = (await listed(w, path, { fieldSelector })) ?? [];
  return found.map((one) => ({ ...one, kind: 'StatefulSet' }));
}

async function designHints(w: Workstation, written: readonly KubeObject[]) {
  const all = [...written];
  for (const object of written) all.push(...(await scaledStatefulSets(w, object)));
  const keyOf = ({ kind, metadata }: KubeObject) =>
    `${kind}/${metadata?.namespace}/${metadata?.name}`;
  return designNotes(new Map(all.map((object) => [keyOf(object), object]))).map(
    ({ says }) => `note: ${plainText(says.en).slice(0, -1)}\n`,
  );
}

async function hintsAbout(w: Workstation, { created, updated }: Written) {
  const hints = new Set(await standInHints(w, created, updated));
  for (const hint of await startHints(w, [...created, ...updated])) hints.add(hint);
  for (const hint of await designHints(w, [...created, ...updated])) hints.add(hint);
  const hasWorkload = created.some((object) => templateOf(object)?.spec);
  for (const object of created) {
    hints.add(hostPathHint(object)).add(internetHint(object)).add(usageHint(object));
    hints.add(await affinityHint(w, object));
    const storageClass = await storageClassOf(w, object);
    hints.add(await defaultClassHint(w, object, storageClass, hasWorkload));
    hints.add(localPathHint(object, storageClass));
    hints.add(await missingClassHint(w, object));
    hints.add(await ingressHint(w, object));
    const spec = templateOf(object)?.spec;
    if (!spec) continue;
    hints.add(await nodeHint(w, object.metadata?.name ?? '', spec));
    hints.add(await claimsHint(w, object, spec)).add(nfsHint(spec));
  }
  return [...hints].filter((hint) => hint !== '');
}

/** Runs kubectl or helm, and then prints the hints about the objects that it has written. */
export async function withCreationHints(
  w: Workstation,
  env: Env,
  run: (env: Env) => Promise<number>,
): Promise<number> {
  const written: Written = { created: [], updated: [] };
  const code = await run({ ...env, transport: collecting(env.transport, written) });
  if (!env.signal.aborted) for (const hint of await hintsAbout(w, written)) env.err(hint);
  return code;
}
