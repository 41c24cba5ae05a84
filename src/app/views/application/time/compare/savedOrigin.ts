// Rebuilds, in a new cluster, what a comparison has found in the user's: nodes, images and other objects.
import type { Node } from '../../../../../engine/api/core/node/fields.ts';
import type { FileRead, RecordedCommand } from '../../../../../engine/api/ClusterCommand.ts';
import { isDockerCall } from '../../../../../engine/api/DockerCall.ts';
import type { KubeObject } from '../../../../../engine/api/meta/ObjectMeta.ts';
import { descriptionOf } from '../../../../../engine/api/nodes/NodeDescription.ts';
import { DATAPLANES, servesServices } from '../../../../../engine/api/Dataplane.ts';
import type { Inventory } from '../../../../../course/lessons/checks.ts';
import { isSystemNamespace } from '../../../../../protocol/isSystemNamespace.ts';
import type { SendOrder } from '../../../../../protocol/orders.ts';
import type { NotedScript } from '../../../../../protocol/Script.ts';
import { ALL_SCENARIOS } from '../../../../../course/scenarios/scenarios.ts';
import { withSources } from '../../../../base/session/fileReads.ts';
import { historyOf } from '../../../../panels/share/history.ts';
import { listFiles } from '../../../../panels/share/listFiles.ts';
import {
  containersOf,
  imagesOf,
  storedKey,
  manifestOf,
  manifestText,
  namesUsed,
  READ_KINDS,
} from './clusterObjects.ts';
import type { Edit } from './Edit.ts';
import type { Origin, WrittenStep } from './experimentText.ts';
import { ORIGIN_FILES_MAX } from './experimentText.ts';

/** Every cluster creates these by itself. */
const BUILT_IN =
  /^(?:Node\/.*|Namespace\/default|Service\/default\/kubernetes|ConfigMap\/.*\/kube-root-ca\.crt|PriorityClass\/system-.*|StorageClass\/standard|PersistentVolume\/pvc-.*)$/;
/** These are saved only if another object names them, so that no unrelated Secret leaves the cluster. */
const ON_DEMAND = new Set(['ConfigMap', 'Secret', 'PersistentVolumeClaim']);
const IMAGE_COMMAND =
  /\b(?:docker (?:image |buildx )?(?:build|tag|push|login)|docker run .*registry|minikube image (?:load|build)|kind load)\b/;

function nodesOf({ objects }: Inventory): Omit<Origin['start'], 'steps'> {
  const all = objects.filter(({ kind }) => kind === 'Node') as Node[];
  const workers = all.filter(
    ({ metadata }) => metadata?.labels?.['node-role.kubernetes.io/control-plane'] === undefined,
  );
  const nodes = workers.map(({ metadata, spec, status }) =>
    descriptionOf({
      name: metadata!.name!,
      cpu: String(status?.capacity?.['cpu']),
      memory: String(status?.capacity?.['memory']),
      labels: Object.fromEntries(
        Object.entries(metadata?.labels ?? {}).filter(
          ([key]) => !/^(?:beta\.)?kubernetes\.io\//.test(key),
        ),
      ),
      taints: (spec?.taints ?? []).filter(({ key }) => !key?.startsWith('node.kubernetes.io/')),
      ip: '',
      images: [],
    }),
  );
  const scenario = ALL_SCENARIOS.find(
    ({ controlPlanes }) => controlPlanes.length === all.length - workers.length,
  );
  return { ...(scenario && { cluster: scenario.id }), ...(nodes.length > 0 && { nodes }) };
}

function isUsersOwn(object: KubeObject): boolean {
  const { name = '', namespace = '', ownerReferences, deletionTimestamp } = object.metadata ?? {};
  if (object.kind === 'ServiceAccount' && name === 'default' && !('imagePullSecrets' in object))
    return false;
  const isSystem = isSystemNamespace(object.kind === 'Namespace' ? name : namespace);
  return !isSystem && !ownerReferences && !deletionTimestamp && !BUILT_IN.test(storedKey(object));
}

/** Returns the user's objects that the file does not have. */
function otherObjects({ inventory, applied, edited }: Edit): readonly KubeObject[] {
  const others = inventory.objects
    .filter(
      (each) => isUsersOwn(each) && (each.kind === 'Namespace' || !applied.has(storedKey(each))),
    )
    .map(manifestOf)
    .sort((a, b) => READ_KINDS.indexOf(a.kind!) - READ_KINDS.indexOf(b.kind!));
  const users = [...applied.values(), ...edited.values(), ...others];
  const isNamed = ({ kind, metadata }: KubeObject): boolean =>
    users.some(
      (user) =>
        user.metadata?.namespace === metadata?.namespace &&
        namesUsed(user, kind!).includes(metadata?.name),
    );
  return others.filter((each) => !ON_DEMAND.has(each.kind!) || isNamed(each));
}

/** Returns the commands whose files fit in an experiment, preferring the latest. */
function fittingLines(lines: readonly NotedScript[], filesMax: number): readonly NotedScript[] {
  const kept: NotedScript[] = [];
  let room = filesMax;
  for (const line of lines.toReversed()) {
    const count = Object.keys(line.files).length;
    if (count > room) continue;
    room -= count;
    kept.unshift(line);
  }
  return kept;
}

/** Repeats the commands that built and delivered images, each with the files that it read at the time. */
function buildsOf(typed: readonly NotedScript[], filesMax: number) {
  const lines = fittingLines(typed, filesMax);
  const files: Record<string, string> = {};
  const reads: FileRead[] = [];
  // A command that was repeated later is not missed.
  const withheld = typed
    .filter((line) => !lines.includes(typed.findLast(({ text }) => text === line.text)!))
    .map(({ text }) => text);
  const steps = lines.map(({ text, files: read }, index): WrittenStep => {
    const folder = `build-${index + 1}`;
    for (const { name, isPrivate } of listFiles(Object.keys(read), new Map(Object.entries(read)))) {
      files[`${folder}/${name}`] = isPrivate ? '' : read[name]!;
      if (isPrivate) withheld.push(name);
      else if (read[name]) reads.push(...withSources(name).map((one) => ({ name: one, by: text })));
    }
    const run = Object.keys(read).length > 0 ? `cd ${folder} && ${text}` : text;
    // It may need the image of a build that is left out.
    return { run, ...(lines.length < typed.length && { mayFail: true }) };
  });
  return { steps, files, withheld, reads };
}

async function builtImages(objects: readonly KubeObject[], order: SendOrder): Promise<string[]> {
  const origins = await Promise.all(
    objects.flatMap((object) =>
      containersOf(object).map(({ name }) =>
        order({ ask: 'imageOrigin', key: storedKey(object), container: name }),
      ),
    ),
  );
  return origins.flatMap((origin) => (origin?.computer?.digest ? origin.repository : []));
}

/**
 * Returns the commands whose files may be in the applied version. A file is recorded only at its
 * first command, so these are all up to the last one that may have changed one of the objects.
 */
function writersOf({ applied }: Edit, commands: readonly RecordedCommand[]) {
  const names = [...applied.values()].map(({ metadata }) => metadata?.name ?? '');
  const last = commands.findLastIndex(({ command }) => {
    if (command.do === 'open') return false;
    if (command.do === 'request' && (command.method === 'GET' || command.query?.['dryRun']))
      return false;
    const text = JSON.stringify(command);
    return names.some((name) => text.includes(name));
  });
  return commands.slice(0, last + 1);
}

/**
 * Returns the origin of a saved comparison, given the commands that the user has typed. `missing` has the
 * images, builds and files that it cannot have, and `hasSecrets` says that it has credentials.
 * `history` has the files behind its builds and objects, and `bare` is the origin without these.
 * Both have the applied version, so the files behind that are required.
 */
export async function savedOrigin(edit: Edit, scripts: readonly NotedScript[], order: SendOrder) {
  const { inventory, applied, edited, described } = edit;
  const others = otherObjects(edit);
  const objects = [...applied.values(), ...edited.values(), ...others];
  const images = imagesOf(objects);
  const typed = scripts.filter(
    ({ is, ok, text }) => is === 'line' && ok && IMAGE_COMMAND.test(text),
  );
  const isTyped = (image: string): boolean =>
    typed.some(({ text }) => text.includes(image.replace(/:latest$/, '')));
  const builds = buildsOf(
    images.some(isTyped) ? typed : [],
    ORIGIN_FILES_MAX - Number(others.length > 0),
  );
  const mode = DATAPLANES.find(
    (each) =>
      each !== 'iptables' &&
      inventory.components.some(({ binary, detail }) => servesServices(binary) && detail === each),
  );
  const hasMetrics = inventory.objects.some(
    (each) => storedKey(each) === 'Deployment/kube-system/metrics-server',
  );
  const settings = [
    ...(mode ? [{ mode }] : []),
    ...(hasMetrics ? [{ run: 'minikube addons enable metrics-server' }] : []),
  ];
  const descriptions = described.map(({ image, description }) => ({ image, description }));
  const { commands } = await order({ ask: 'input' });
  const sent = commands.filter(({ command }) => !isDockerCall(command));
  const writers = writersOf(edit, sent);
  const required = new Set(historyOf(writers).reads.map(({ name }) => name));
  const steps: WrittenStep[] = [
    ...settings,
    ...builds.steps,
    ...descriptions,
    ...(others.length > 0 ? [{ apply: 'setup/cluster.yaml' }, { wait: '20s' }] : []),
  ];
  const files = {
    ...(others.length > 0 && { 'setup/cluster.yaml': manifestText(others) }),
    ...builds.files,
  };
  const unbuilt = (await builtImages([...applied.values(), ...others], order)).filter(
    (image) => !isTyped(image),
  );
  return {
    origin: { start: { ...nodesOf(inventory), steps }, files } satisfies Origin,
    bare: { start: { ...nodesOf(inventory), steps: [...settings, ...descriptions] }, files: {} },
    history: { ...historyOf([...(others.length > 0 ? sent : writers), builds]), required },
    missing: [...new Set([...unbuilt, ...builds.withheld])],
    hasSecrets:
      objects.some(({ kind }) => kind === 'Secret') ||
      builds.steps.some(({ run }) => run?.includes('docker login')),
  };
}
