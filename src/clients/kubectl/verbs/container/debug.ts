import { POD_KIND } from '../../../../engine/api/core/pod/pod.ts';
import type { KubeObject } from '../../../../engine/api/meta/ObjectMeta.ts';
import { Prng } from '../../../../engine/sim/Prng.ts';
import type { Command, Invocation } from '../../cli/Command.ts';
import { KubectlError, quoted } from '../../../../engine/kubectl/errors.ts';
import { apiPath } from '../../../../engine/api/apiPath.ts';
import type { Json } from '../../print/read.ts';
import { listAt, mapAt, textAt } from '../../print/read.ts';
import { patchObject } from '../changing.ts';
import { pairOf } from '../create/generator.ts';
import { generatedObject } from '../../../../engine/kubectl/verbs/generating.ts';
import { changeContainers } from '../set/podSpec.ts';
import { attaches, attachNew } from './attach.ts';
import { STREAM_FLAGS } from './session.ts';
import { namedObject } from './target.ts';
import { mergePatch } from '../../../../engine/api/patch/mergePatch.ts';
import { decodeFile } from '../../../../engine/kubectl/manifest/decodeFile.ts';
import { readManifest } from '../../../../engine/kubectl/manifest/readManifest.ts';

/** The Pod and the container to attach to. */
type Debugger = readonly [pod: string, container: string];

const MANAGER = 'kubectl-debug';
const LETTERS = 'bcdfghjklmnpqrstvwxz2456789';

/** The security context of each profile. */
const PROFILES: Readonly<Record<string, Json | undefined>> = {
  legacy: undefined,
  baseline: undefined,
  general: { capabilities: { add: ['SYS_PTRACE'] } },
  netadmin: { capabilities: { add: ['NET_ADMIN', 'NET_RAW'] } },
  sysadmin: { privileged: true },
  restricted: {
    allowPrivilegeEscalation: false,
    capabilities: { drop: ['ALL'] },
    runAsNonRoot: true,
    seccompProfile: { type: 'RuntimeDefault' },
  },
};

function suffix(c: Invocation): string {
  const prng = new Prng(c.client.transport.now());
  return Array.from({ length: 5 }, () => LETTERS[prng.int(LETTERS.length)]).join('');
}

function containerName(c: Invocation): string {
  if (c.flags.has('container')) return c.flags.text('container');
  const name = `debugger-${suffix(c)}`;
  if (!c.flags.bool('quiet')) c.env.out(`Defaulting debug container name to ${name}.\n`);
  return name;
}

/** Returns a container with the fields that the command line sets. */
function configured(c: Invocation, base: Json): Json {
  const { flags, args, beforeDash } = c;
  const words = args.slice(beforeDash);
  const env = flags.list('env').map((e) => pairOf(e, 'invalid env'));
  const given = {
    image: flags.text('image'),
    imagePullPolicy: flags.text('image-pull-policy'),
    stdin: flags.bool('stdin'),
    tty: flags.bool('tty'),
    targetContainerName: flags.text('target'),
    securityContext: PROFILES[flags.text('profile')],
    env: env.length > 0 && env.map(([name, value]) => ({ name, value })),
  };
  const command = flags.bool('arguments-only') ? { args: words } : { command: words, args: [] };
  const container = {
    ...base,
    ...Object.fromEntries(Object.entries(given).filter(([, v]) => v)),
    ...(words.length > 0 ? command : {}),
  };
  if (!flags.has('custom')) return container;
  const path = flags.text('custom');
  const custom = readManifest(decodeFile(path, c.env.readFile?.(path) ?? ''))[0]?.value;
  if (!custom)
    throw new KubectlError(`must pass a container spec json file for custom profile: ${path}`);
  return mergePatch(container, custom) as Json;
}

async function addEphemeral(c: Invocation, object: KubeObject): Promise<Debugger> {
  if (c.flags.has('target') && !c.flags.bool('quiet'))
    c.env.out(
      `Targeting container "${c.flags.text('target')}". If you don't see processes from this container it may be because the container runtime doesn't support this feature.\n`,
    );
  const name = containerName(c);
  const patch = { spec: { ephemeralContainers: [configured(c, { name })] } };
  await patchObject(c, { kind: POD_KIND, object }, 'strategic-merge-patch', {
    patch,
    manager: MANAGER,
    subresource: 'ephemeralcontainers',
  });
  return [textAt(object, 'metadata.name'), name];
}

async function copyPod(c: Invocation, pod: KubeObject): Promise<Debugger> {
  const { flags } = c;
  const { nodeName, ephemeralContainers: _, ...own } = mapAt(pod, 'spec');
  const isKept = (field: string): boolean =>
    !field.endsWith('Probe') || flags.bool(`keep-${field.replace('Probe', '')}`);
  const containers = listAt(own, 'containers').map((x): Json =>
    Object.fromEntries(Object.entries(x).filter(([field]) => isKept(field))),
  );
  const name = flags.has('image') || flags.has('container') ? containerName(c) : '';
  const at = containers.findIndex((x) => x['name'] === name);
  if (at >= 0) containers[at] = configured(c, containers[at]!);
  else if (name !== '') containers.push(configured(c, { name }));
  const shares = flags.has('share-processes')
    ? flags.bool('share-processes')
    : at < 0 && name !== '';
  let spec: Json = {
    ...own,
    containers,
    ...(flags.bool('same-node') ? { nodeName } : {}),
    ...(flags.bool('keep-init-containers') ? {} : { initContainers: [] }),
    ...(shares ? { shareProcessNamespace: true } : {}),
  };
  for (const [pattern, image] of flags.list('set-image').map((p) => pairOf(p, 'invalid image'))) {
    ({ spec } = changeContainers(spec, pattern, (x) => ({ ...x, image })));
  }
  const metadata = {
    name: flags.text('copy-to'),
    annotations: flags.bool('keep-annotations') ? mapAt(pod, 'metadata.annotations') : {},
    labels: flags.bool('keep-labels') ? mapAt(pod, 'metadata.labels') : {},
  };
  await c.client.create(POD_KIND, c.namespace, generatedObject('v1', 'Pod', metadata, { spec }), {
    fieldManager: MANAGER,
  });
  if (flags.bool('replace'))
    await c.client.ask({
      method: 'DELETE',
      path: apiPath(POD_KIND, c.namespace, pod.metadata?.name),
    });
  return [metadata.name, name];
}

async function onNode(c: Invocation, node: KubeObject): Promise<Debugger> {
  const nodeName = textAt(node, 'metadata.name');
  const [name, container] = [
    `node-debugger-${nodeName}-${suffix(c)}`,
    c.flags.text('container') || 'debugger',
  ];
  if (!c.flags.bool('quiet'))
    c.env.out(`Creating debugging pod ${name} with container ${container} on node ${nodeName}.\n`);
  const spec = {
    containers: [
      configured(c, { name: container, volumeMounts: [{ name: 'host-root', mountPath: '/host' }] }),
    ],
    volumes: [{ name: 'host-root', hostPath: { path: '/' } }],
    hostIPC: true,
    hostNetwork: true,
    hostPID: true,
    nodeName,
    restartPolicy: 'Never',
    tolerations: [{ operator: 'Exists' }],
  };
  await c.client.create(POD_KIND, c.namespace, generatedObject('v1', 'Pod', { name }, { spec }), {
    fieldManager: MANAGER,
  });
  return [name, container];
}

/** `kubectl debug`. Models: kubectl pkg/cmd/debug */
export const DEBUG: Command = {
  flags: {
    ...STREAM_FLAGS,
    'arguments-only': { type: 'bool' },
    attach: { type: 'bool' },
    'copy-to': { type: 'string' },
    env: { type: 'list' },
    image: { type: 'string' },
    'image-pull-policy': { type: 'string' },
    custom: { type: 'string' },
    'keep-annotations': { type: 'bool' },
    'keep-init-containers': { type: 'bool', initial: 'true' },
    'keep-liveness': { type: 'bool' },
    'keep-readiness': { type: 'bool' },
    'keep-startup': { type: 'bool' },
    'keep-labels': { type: 'bool' },
    profile: { type: 'string', initial: 'general' },
    replace: { type: 'bool' },
    'same-node': { type: 'bool' },
    'set-image': { type: 'list' },
    'share-processes': { type: 'bool' },
    target: { type: 'string' },
  },
  async run(c) {
    const [copies, profile, wanted] = [
      c.flags.has('copy-to'),
      c.flags.text('profile'),
      attaches(c),
    ];
    if (c.beforeDash === 0) throw new KubectlError('NAME or filename is required for debug');
    if (!copies && !c.flags.has('image'))
      throw new KubectlError('you must specify --image when not using --copy-to.');
    if (!Object.hasOwn(PROFILES, profile)) throw new KubectlError(`unknown profile: ${profile}`);
    const object = await namedObject(c, c.args[0]!);
    if (object.kind !== 'Pod' && object.kind !== 'Node') {
      throw new KubectlError(
        `${quoted(`${object.apiVersion}, Kind=${object.kind}`)} not supported by debug`,
      );
    }
    const [pod, container] = await (
      object.kind === 'Node' ? onNode : copies ? copyPod : addEphemeral
    )(c, object);
    if (wanted && container !== '') await attachNew(c, pod, container);
  },
};
