import type { Container } from '../engine/api/core/pod/containerFields.ts';
import type { PodSpec } from '../engine/api/core/pod/fields.ts';
import { standInText } from '../engine/api/core/pod/standIn.ts';
import { templateOf } from '../engine/api/helpers/podTemplate.ts';
import type { KubeObject } from '../engine/api/meta/ObjectMeta.ts';
import { PROVISIONED_BY, PROVISIONER } from '../engine/api/storage/provisioners.ts';
import { isOnInternet } from '../engine/network/client/tools/NetAccess.ts';
import type { Transport } from '../kubectl/client/Transport.ts';
import { listAt, mapAt, textAt, textsAt, valueAt } from '../kubectl/print/read.ts';
import type { Workstation } from './Workstation.ts';

// Courses are written for real images, and often for one node or for nodes with other names.
// These hints say so when an object is created, because nothing fails with an error later.

const CONTROL_PLANE = 'node-role.kubernetes.io/control-plane';

/** More nodes than any control plane has. */
const NODE_LIMIT = '10';

/** The stand-ins that each terminal has announced. */
const announced = new WeakMap<Workstation, Set<string>>();

/** Returns a transport that adds the objects it creates to a list. */
export function collectingCreated(transport: Transport, created: KubeObject[]): Transport {
  return {
    async request(request, signal) {
      const response = await transport.request(request, signal);
      if (response.code === 201 && !request.query?.['dryRun'])
        created.push(response.body as KubeObject);
      return response;
    },
    watch: (request, onEvent, signal) => transport.watch(request, onEvent, signal),
    now: () => transport.now(),
    sleep: (us, signal) => transport.sleep(us, signal),
  };
}

/** An exercise about a failing probe or command succeeds with a stand-in, so the note is repeated. */
function mayReallyFail({
  command,
  livenessProbe,
  readinessProbe,
  startupProbe,
}: Container): boolean {
  return (command ?? livenessProbe ?? readinessProbe ?? startupProbe) !== undefined;
}

async function standInHint(w: Workstation, created: readonly KubeObject[]): Promise<string> {
  const known = announced.get(w) ?? new Set();
  announced.set(w, known);
  const undescribed = created.flatMap((object) => {
    const { metadata, spec } = templateOf(object) ?? {};
    return [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])]
      .filter(({ name = '' }) => standInText(metadata?.annotations, name) === undefined)
      .filter((container) => !known.has(container.image ?? '') || mayReallyFail(container))
      .map(({ image = '' }) => image);
  });
  const images = [...new Set(undescribed)];
  if (images.length === 0) return '';
  for (const image of images) known.add(image);
  const notes = (await w.order?.({ ask: 'imageNotes', images })) ?? [];
  const names = notes.flatMap(({ kind, image }) => (kind === 'standIn' ? image : [])).join(', ');
  return (
    names &&
    `note: a stand-in replaces the program of ${names}. It starts and passes probes, but does not work or fail as the real one would\n`
  );
}

async function nodeHint({ transport }: Workstation, name: string, spec: PodSpec): Promise<string> {
  const { nodeName, nodeSelector = {}, tolerations = [] } = spec;
  const labelSelector = Object.entries(nodeSelector)
    .map((pair) => pair.join('='))
    .join();
  if (!nodeName && !labelSelector) return '';
  const selector: Record<string, string> = nodeName
    ? { fieldSelector: `metadata.name=${nodeName}` }
    : { labelSelector };
  const query = { ...selector, limit: NODE_LIMIT };
  const { code, body } = await transport.request({ method: 'GET', path: '/api/v1/nodes', query });
  if (code !== 200) return '';
  const nodes = listAt(body, 'items');
  if (nodes.length === 0) {
    // Other labels are often added afterwards, as the next step of an exercise.
    if (!nodeName && !nodeSelector['kubernetes.io/hostname']) return '';
    return `hint: no node matches ${nodeName || labelSelector}, so ${name} cannot run; "kubectl get nodes" lists the names used here\n`;
  }
  if (nodeName || tolerations.some(({ key }) => !key || key === CONTROL_PLANE)) return '';
  return nodes.every((node) => listAt(node, 'spec.taints').some((t) => t['key'] === CONTROL_PLANE))
    ? `hint: ${name} selects only control plane nodes, and does not tolerate their taint; label or select a worker instead\n`
    : '';
}

async function claimsHint({ transport }: Workstation, { metadata }: KubeObject, spec: PodSpec) {
  const claims = (spec.volumes ?? []).flatMap((v) => v.persistentVolumeClaim?.claimName ?? []);
  if (claims.length < 2) return '';
  const { body } = await transport.request({ method: 'GET', path: '/api/v1/persistentvolumes' });
  const hosts = listAt(body, 'items')
    .filter((volume) => textAt(volume, 'status.phase') === 'Bound')
    .filter((volume) => textAt(volume, 'spec.claimRef.namespace') === metadata?.namespace)
    .filter((volume) => claims.includes(textAt(volume, 'spec.claimRef.name')))
    .filter((volume) => mapAt(volume, 'metadata.annotations')[PROVISIONED_BY] === PROVISIONER)
    .flatMap((volume) => listAt(volume, 'spec.nodeAffinity.required.nodeSelectorTerms'))
    .flatMap((term) => textsAt(listAt(term, 'matchExpressions')[0], 'values'));
  return new Set(hosts).size > 1
    ? `hint: the volumes of ${metadata?.name} are on different nodes, so no node can run it. For a cluster with one worker, run "minikube start -p single --nodes 2"\n`
    : '';
}

function hostPathHint(volume: KubeObject): string {
  const isOnAnyNode = textAt(volume, 'spec.hostPath.path') && !valueAt(volume, 'spec.nodeAffinity');
  return volume.kind === 'PersistentVolume' && isOnAnyNode
    ? 'note: a hostPath is a separate folder on each node; Pods on different nodes do not see the same files\n'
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

/** Returns the hints about objects that a command has created. */
export async function creationHints(w: Workstation, created: readonly KubeObject[]) {
  const hints = new Set([await standInHint(w, created)]);
  for (const object of created) {
    hints.add(hostPathHint(object)).add(internetHint(object));
    const spec = templateOf(object)?.spec;
    if (!spec) continue;
    hints.add(await nodeHint(w, object.metadata?.name ?? '', spec));
    hints.add(await claimsHint(w, object, spec));
  }
  return [...hints].filter((hint) => hint !== '');
}
