import { kindOfObject } from '../../../engine/api/kinds.ts';
import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import type { Command, Invocation } from '../cli/Command.ts';
import { PRINT_FLAGS, RECORDING_FLAGS } from '../../../engine/kubectl/cli/flagTables.ts';
import { ExitError, KubectlError, quoted } from '../../../engine/kubectl/errors.ts';
import { attaches, attachRun } from './container/attach.ts';
import { overridden, OVERRIDE_FLAGS } from './overridden.ts';
import { createAndPrint, pairOf } from './create/generator.ts';
import { generatedObject } from '../../../engine/kubectl/verbs/generating.ts';

/** `kubectl run`. Models: kubectl pkg/cmd/run, pkg/generate/versioned/run.go */
export const RUN: Command = {
  required: ['image'],
  flags: {
    ...PRINT_FLAGS,
    ...RECORDING_FLAGS,
    annotations: { type: 'array' },
    attach: { type: 'bool' },
    command: { type: 'bool' },
    env: { type: 'array' },
    expose: { type: 'bool' },
    image: { type: 'string' },
    'image-pull-policy': { type: 'string' },
    labels: { type: 'string', short: 'l' },
    ...OVERRIDE_FLAGS,
    'leave-stdin-open': { type: 'bool' },
    'pod-running-timeout': { type: 'duration', initial: '1m0s' },
    // kubectl accepts these four and does not use them.
    wait: { type: 'bool', hidden: true },
    force: { type: 'bool', hidden: true },
    'grace-period': { type: 'int', hidden: true },
    timeout: { type: 'duration', hidden: true },
    port: { type: 'string' },
    privileged: { type: 'bool' },
    quiet: { type: 'bool', short: 'q' },
    restart: { type: 'string', initial: 'Always' },
    rm: { type: 'bool' },
    stdin: { type: 'bool', short: 'i' },
    tty: { type: 'bool', short: 't' },
  },
  run,
};

const IMAGE =
  /^[\w.-]+(:\d+)?(\/[\w.-]+)*(:[\w][\w.-]{0,127})?(@[A-Za-z][\w+.-]*:[0-9a-fA-F]{32,})?$/;

async function run(c: Invocation): Promise<void> {
  const [name] = c.args;
  const usage = (message: string): never => {
    throw new ExitError(1, `error: ${message}\nSee 'kubectl run -h' for help and examples\n`);
  };
  if (name === undefined || c.beforeDash === 0) return usage('NAME is required for run');
  const image = c.flags.text('image');
  if (image === '') throw new KubectlError('--image is required');
  if (!IMAGE.test(image)) {
    throw new KubectlError(`Invalid image name ${quoted(image)}: invalid reference format`);
  }
  const attach = attaches(c);
  if (c.flags.bool('expose') && c.flags.text('port') === '') {
    return usage('--port must be set when exposing a service');
  }
  const restart = c.flags.text('restart');
  if (!['Always', 'OnFailure', 'Never'].includes(restart)) {
    return usage(`invalid restart policy: ${restart}`);
  }
  const pod = overridden(c, podOf(c, name, image, restart));
  if (c.flags.bool('expose')) {
    await createAndPrint(c, serviceOf(c, name, pod), 'created', { manager: 'kubectl-run' });
    if (c.flags.text('output') === 'yaml') c.env.out('---\n---\n');
  }
  if (!attach) return createAndPrint(c, pod, 'created', { manager: 'kubectl-run' });
  await c.client.create(kindOfObject('v1', 'Pod')!, c.namespace, pod, {
    fieldManager: 'kubectl-run',
  });
  await attachRun(c, pod);
}

function labelsOf(c: Invocation, name: string): Readonly<Record<string, string>> {
  const text = c.flags.text('labels');
  if (text === '') return { run: name };
  return Object.fromEntries(text.split(',').map((p) => pairOf(p, 'unexpected label spec')));
}

function podOf(c: Invocation, name: string, image: string, restart: string): KubeObject {
  const words = c.args.slice(1);
  const own = words.length === 0 ? {} : { [c.flags.bool('command') ? 'command' : 'args']: words };
  const env = c.flags.list('env').map((e) => {
    const [key, value] = pairOf(e, 'invalid env');
    return { name: key, value };
  });
  const policy = c.flags.text('image-pull-policy');
  const port = c.flags.text('port');
  const container = {
    ...own,
    ...(env.length > 0 ? { env } : {}),
    image,
    ...(policy === '' ? {} : { imagePullPolicy: policy }),
    name,
    ...(port === '' ? {} : { ports: [{ containerPort: Number(port) }] }),
    resources: {},
    ...(c.flags.bool('stdin') ? { stdin: true, stdinOnce: !c.flags.bool('leave-stdin-open') } : {}),
    ...(c.flags.bool('tty') ? { tty: true } : {}),
    ...(c.flags.bool('privileged') ? { securityContext: { privileged: true } } : {}),
  };
  const annotations = Object.fromEntries(
    c.flags.list('annotations').map((a) => pairOf(a, 'invalid annotations format')),
  );
  const metadata = {
    ...(Object.keys(annotations).length > 0 ? { annotations } : {}),
    labels: labelsOf(c, name),
    name,
  };
  const spec = { containers: [container], dnsPolicy: 'ClusterFirst', restartPolicy: restart };
  return generatedObject('v1', 'Pod', metadata, { spec, status: {} });
}

function serviceOf(c: Invocation, name: string, pod: KubeObject): KubeObject {
  const port = Number(c.flags.text('port'));
  const selector = pod.metadata?.labels ?? {};
  const spec = { ports: [{ port, protocol: 'TCP', targetPort: port }], selector };
  return generatedObject('v1', 'Service', { name }, { spec, status: { loadBalancer: {} } });
}
