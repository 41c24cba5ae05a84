import { compileRegex } from '../../../engine/shell/text/Regex.ts';
import { NotModelled, ToolError } from '../../../engine/shell/ToolError.ts';
import type { Options } from '../../../engine/shell/tools/options.ts';
import { parseOptions } from '../../../engine/shell/tools/options.ts';
import { rfc3339 } from '../../../engine/sim/rfc3339.ts';
import { tabbed } from '../../../engine/go/tabWriter.ts';
import type { NodeRun, NodeTool } from './NodeTool.ts';
import { sendFault } from './NodeTool.ts';
import { isRuntimeEndpoint, runtimeError } from '../../../engine/api/runtimeEndpoint.ts';
import { kubectl } from '../../kubectl/kubectl.ts';
import { pageConfig } from '../pageConfig.ts';

type Row = readonly (string | number)[];

const ID_SHOWN = 13;
const UNITS = [
  ['days', 86_400],
  ['hours', 3600],
  ['minutes', 60],
] as const;

function age({ transport }: NodeRun, since: number): string {
  const seconds = Math.floor((transport.now() - since) / 1e6);
  const [unit, size] = UNITS.find(([, length]) => seconds >= 2 * length) ?? ['seconds', 1];
  return `${Math.max(0, Math.floor(seconds / size))} ${unit} ago`;
}

function matches(o: Options, fields: Readonly<Record<string, string>>): boolean {
  return Object.entries(fields).every(([name, text]) =>
    name === 'state'
      ? (o.value(name) ?? text).toLowerCase() === text.toLowerCase()
      : compileRegex(o.value(name) ?? '', 'extended').test(text),
  );
}

/** Prints a table, or with `-q` the IDs in one of its columns. */
function print({ out }: NodeRun, o: Options, [head, ...rows]: readonly Row[], idColumn = 0): void {
  if (o.has('q')) return out(rows.map((row) => `${row[idColumn]}\n`).join(''));
  const short = rows.map((row) => row.with(idColumn, String(row[idColumn]).slice(0, ID_SHOWN)));
  out(
    tabbed([head!, ...short].map((row) => `${row.join('\t')}\n`).join(''), {
      minWidth: 0,
      padding: 3,
    }),
  );
}

function containersOf({ machine }: NodeRun) {
  const all = machine.pods.flatMap((pod) => pod.containers.map((c) => ({ ...c, pod })));
  return all.sort((a, b) => b.createdAt - a.createdAt);
}

function containerOf(run: NodeRun, id = '') {
  const [found, other] = containersOf(run).filter((c) => c.id.startsWith(id));
  if (found && !other) return found;
  throw new ToolError(
    `an error occurred when try to find container "${id}": ${other ? 'multiple IDs found' : 'not found'}`,
  );
}

const ps: NodeTool = async (run) => {
  const o = parseOptions(run.args, 'a|all q|quiet name= namespace= id= pod|p= state|s=');
  const rows = containersOf(run).flatMap(({ id, name, image, state, attempt, createdAt, pod }) => {
    const [namespace = '', podName = ''] = pod.key.split('/');
    const isListed = state === 'running' || o.has('a') || o.has('state');
    if (!isListed || !matches(o, { id, name, namespace, state, pod: pod.id })) return [];
    const title = state[0]!.toUpperCase() + state.slice(1);
    return [
      [
        id,
        image,
        age(run, createdAt),
        title,
        name,
        attempt,
        pod.id.slice(0, ID_SHOWN),
        podName,
        namespace,
      ],
    ];
  });
  print(run, o, [
    'CONTAINER,IMAGE,CREATED,STATE,NAME,ATTEMPT,POD ID,POD,NAMESPACE'.split(','),
    ...rows,
  ]);
};

const pods: NodeTool = async (run) => {
  const o = parseOptions(run.args, 'q|quiet name= namespace= id= state|s= label=');
  const newestFirst = run.machine.pods.toSorted((a, b) => b.createdAt - a.createdAt);
  const rows = newestFirst.flatMap(({ id, key, labels, ready, attempt, createdAt }) => {
    const [namespace = '', name = ''] = key.split('/');
    const state = ready ? 'Ready' : 'NotReady';
    const row = [id, age(run, createdAt), state, name, namespace, attempt, '(default)'];
    const own = {
      ...labels,
      'io.kubernetes.pod.name': name,
      'io.kubernetes.pod.namespace': namespace,
    };
    const pairs = Object.entries(own).map((pair) => pair.join('='));
    const isLabelled = o.values('label').every((pair) => pairs.includes(pair));
    return isLabelled && matches(o, { id, name, namespace, state }) ? [row] : [];
  });
  print(run, o, ['POD ID,CREATED,STATE,NAME,NAMESPACE,ATTEMPT,RUNTIME'.split(','), ...rows]);
};

const images: NodeTool = async (run) => {
  const o = parseOptions(run.args, 'q|quiet');
  const rows = run.machine.images
    .filter(({ name }) => o.operands.every((word) => word === 'ls' || name.includes(word)))
    .map(({ name, id, bytes }) => [
      ...name.split(/:(?=[^:]*$)/),
      o.has('q') ? `sha256:${id}` : id,
      `${Number((bytes / 1e6).toPrecision(3))}MB`,
    ]);
  print(run, o, [['IMAGE', 'TAG', 'IMAGE ID', 'SIZE'], ...rows], 2);
};

const logs: NodeTool = async (run) => {
  const o = parseOptions(run.args, 'tail=');
  const { id, name } = containerOf(run, o.operands[0]);
  const all = await run.order({ ask: 'containerLog', node: run.machine.name, id });
  const lines = all.filter(({ text }) => !text.startsWith('not modelled: the log of '));
  // It is written first, so that `2>&1 | tail` gets the log. A terminal shows it last.
  if (lines.length < all.length)
    run.err(
      `note: not modelled: the rest of the ${name} log. A real cluster would show more lines\n`,
    );
  const first = Math.max(0, lines.length - o.number('tail', Infinity));
  for (const { stream, text } of lines.slice(first))
    (stream === 'stdout' ? run.out : run.err)(`${text}\n`);
};

const inspect: NodeTool = async (run) => {
  const c = containerOf(run, parseOptions(run.args, '').operands[0]);
  const { id, name, attempt, exitCode, reason, image } = c;
  const state = `CONTAINER_${c.state.toUpperCase()}`;
  const status = {
    createdAt: rfc3339(c.createdAt),
    exitCode,
    id,
    image: { image },
    metadata: { attempt, name },
    reason,
    state,
  };
  const info = { runtimeType: 'io.containerd.runc.v2', sandboxID: c.pod.id };
  run.out(`${JSON.stringify({ info, status }, undefined, 2)}\n`);
  run.err('crictl: not modelled: the other fields\n');
};

const stop: NodeTool = async (run) => {
  for (const word of parseOptions(run.args, '').operands) {
    const { process, pod, name, state } = containerOf(run, word);
    if (state === 'running') {
      await sendFault(
        run,
        process
          ? { kind: 'restart', target: process }
          : { kind: 'kill-container', target: pod.key, container: name },
      );
    }
    run.out(`${word}\n`);
  }
};

/** Reduced: the command reaches the container through the API server. */
const exec: NodeTool = async (run) => {
  const o = parseOptions(run.args, '+i|interactive t|tty');
  const [id, ...command] = o.operands;
  const { pod, name } = containerOf(run, id);
  if (o.has('i') && command.length === 1 && /\b(?:ba|a)?sh$/.test(command[0]!))
    throw new NotModelled('an interactive shell; use kubectl exec -it');
  const [namespace = '', podName = ''] = pod.key.split('/');
  const words = ['exec', '-n', namespace, podName, '-c', name, '--', ...command];
  const { transport, out, err, signal } = run;
  return kubectl(words, { transport, out, err, signal, stdin: '', config: pageConfig() });
};

const VERBS = new Map(
  Object.entries({ ps, pods, images, image: images, img: images, logs, inspect, exec, stop }),
);

/** `crictl`: the containers, sandboxes and images of a node. */
export const crictl: NodeTool = async (run) => {
  if (!run.machine.files.some(([path]) => path === '/usr/bin/crictl'))
    throw new ToolError('command not found', 127);
  const o = parseOptions(run.args, '+r|runtime-endpoint= i|image-endpoint= t|timeout=');
  const [name = '', ...args] = o.operands;
  const verb = VERBS.get(name);
  if (!verb)
    throw new NotModelled(
      `crictl ${name} (there are ps, pods, images, logs, inspect, exec and stop)`,
    );
  const file = new Map(run.machine.files).get('/etc/crictl.yaml')?.text ?? '';
  const configured = /^runtime-endpoint: *["']?([^\s"']+)/m.exec(file)?.[1];
  const endpoint = o.value('r') ?? run.env['CONTAINER_RUNTIME_ENDPOINT'] ?? configured;
  const isUp = run.machine.running.includes('containerd');
  if (isUp && (!endpoint || isRuntimeEndpoint(endpoint))) return verb({ ...run, args });
  run.err(`FATA[0000] ${runtimeError(endpoint)}\n`);
  return 1;
};
