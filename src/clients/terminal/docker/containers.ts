import type { ContainerRow } from '../../../engine/api/DockerCall.ts';
import { compileRegex } from '../../../engine/shell/text/Regex.ts';
import { NotModelled } from '../../../engine/shell/ToolError.ts';
import type { Options } from '../../../engine/shell/tools/options.ts';
import { parseOptions } from '../../../engine/shell/tools/options.ts';
import { rfc3339Micro } from '../../../engine/sim/rfc3339.ts';
import { KIND_PREFIX } from '../kindNodes.ts';
import { nodeContainer, nodeContainers } from '../nodeContainers.ts';
import type { DockerRun, DockerVerb } from './DockerRun.ts';
import { call, counted, forEachRef, send } from './DockerRun.ts';
import { printRows, shortId, since } from './format.ts';
import { pruneImages, tagImage } from './images.ts';
import { runningContainer, runProcess, STOP_SECONDS } from './running.ts';

const HEAD = {
  ID: 'CONTAINER ID',
  Image: 'IMAGE',
  Command: 'COMMAND',
  RunningFor: 'CREATED',
  Status: 'STATUS',
  Ports: 'PORTS',
  Names: 'NAMES',
};
const OUTPUT_ONLY = { stdin: false, tty: false };

function rowOf(run: DockerRun, c: ContainerRow, isWhole: boolean) {
  const line = [...c.config.entrypoint, ...c.config.cmd].join(' ').replace(/\s/g, ' ');
  const command = line.length > 20 && !isWhole ? `${line.slice(0, 19)}…` : line;
  const status = {
    created: 'Created',
    running: `Up ${since(run, c.startedAt)}`,
    exited: `Exited (${c.exitCode}) ${since(run, c.finishedAt)} ago`,
  };
  return {
    ID: isWhole ? c.id : shortId(c.id),
    Image: c.image,
    Command: run.isPodman ? command : `"${command}"`,
    RunningFor: `${since(run, c.createdAt)} ago`,
    Status: status[c.state],
    State: c.state,
    Ports:
      c.state === 'running'
        ? c.ports.map((p) => `0.0.0.0:${p.host}->${p.container}/tcp`).join(', ')
        : '',
    Names: c.name,
  };
}

/** Filters with the same key are alternatives. */
function matches(c: ContainerRow, filters: readonly string[]): boolean {
  const results = filters.map((filter) => {
    const [key, value = ''] = filter.split('=');
    if (key === 'name') return [key, compileRegex(value, 'extended').test(c.name)];
    if (key === 'status' || key === 'ancestor')
      return [key, value === (key === 'status' ? c.state : c.image)];
    throw new NotModelled(`the filter ${key}`);
  });
  return results.every(([key]) => results.some(([other, holds]) => other === key && holds));
}

/** Returns a verb that changes containers and prints their names. */
function changing(
  options: string,
  action: (run: DockerRun, ref: string, o: Options) => Promise<unknown>,
): DockerVerb {
  return async (run) => {
    const o = parseOptions(run.args, run.isPodman ? options : options.replace('a|all', ''));
    const refs = o.has('a')
      ? (await call(run, 'containers', {})).map((c) => c.id)
      : counted(o.operands, 1, Infinity);
    return forEachRef(run, refs, async (ref) => {
      if (await nodeContainer(run.workstation, ref))
        throw new NotModelled(
          "stopping or starting a node with docker; use the node's menu on the map",
        );
      await action(run, ref, o);
      run.out(`${ref}\n`);
    });
  };
}

const start = (run: DockerRun, ref: string) => call(run, 'start', { ref });
const stop = (run: DockerRun, ref: string, o: Options) =>
  send(run, { call: 'stop', ref, graceUs: o.number('t', STOP_SECONDS) * 1e6 });

/** Returns `prune` for stopped containers, unused images, or both. */
export function prune(...kinds: readonly ('containers' | 'images')[]): DockerVerb {
  return async (run) => {
    const o = parseOptions(run.args, 'a|all f|force');
    if (!o.has('f')) {
      run.out(`WARNING! This will remove unused ${kinds.join(' and ')}.\n`);
      if (
        !/^y/i.test(
          (await run.ask?.('Are you sure you want to continue? [y/N] ', run.signal)) ?? '',
        )
      )
        return;
    }
    for (const { id, state } of kinds.includes('containers')
      ? await call(run, 'containers', {})
      : []) {
      if (state === 'running') continue;
      await call(run, 'remove', { ref: id, force: false });
      run.out(`${id}\n`);
    }
    if (kinds.includes('images')) await pruneImages(run, o.has('a'));
  };
}

/** The verbs for existing containers. */
export const CONTAINER_VERBS: Readonly<Record<string, DockerVerb>> = {
  async 'ps, container ls, container list'(run) {
    const o = parseOptions(run.args, 'a|all q|quiet l|latest no-trunc f|filter= format=');
    const showsAll = o.has('a') || o.has('l') || o.values('f').some((f) => f.startsWith('status='));
    const nodes = await nodeContainers(run.workstation);
    const all = [...(await call(run, 'containers', {})), ...nodes].filter(
      (c) => (showsAll || c.state === 'running') && matches(c, o.values('f')),
    );
    const paused = ((await run.workstation.clusters?.list()) ?? [])
      .flatMap(({ name, open }) => (!open && name.startsWith(KIND_PREFIX) ? name : []))
      .join(', ');
    if (paused) run.err(`note: the list omits the nodes of paused kind clusters: ${paused}\n`);
    printRows(
      run,
      o,
      HEAD,
      all.slice(0, o.has('l') ? 1 : undefined).map((c) => rowOf(run, c, o.has('no-trunc'))),
    );
  },
  start: changing('', start),
  stop: changing('a|all t|time|timeout=', stop),
  restart: changing('a|all t|time|timeout=', (run, ref, o) =>
    stop(run, ref, o).then(() => start(run, ref)),
  ),
  kill: changing('', (run, ref) =>
    runningContainer(run, ref).then(() => send(run, { call: 'stop', ref, graceUs: 0 })),
  ),
  rm: changing('a|all f|force v|volumes', (run, ref, o) =>
    call(run, 'remove', { ref, force: o.has('f') }),
  ),
  async logs(run) {
    const o = parseOptions(run.args, 'f|follow n|tail= t|timestamps');
    const [ref = ''] = counted(o.operands, 1);
    const lines = await call(run, 'logs', { ref });
    for (const { stream, text, at } of lines.slice(
      Math.max(0, lines.length - o.number('n', Infinity)),
    )) {
      run[stream === 'stdout' ? 'out' : 'err'](o.has('t') ? `${rfc3339Micro(at)} ${text}` : text);
    }
    if (o.has('f')) await runProcess(run, ref, OUTPUT_ONLY);
  },
  wait(run) {
    const silent = { ...run, out: () => undefined, err: () => undefined };
    return forEachRef(run, counted(run.args, 1, Infinity), async (ref) =>
      run.out(`${await runProcess(silent, ref, OUTPUT_ONLY)}\n`),
    );
  },
  async port(run) {
    const [ref = '', only] = counted(run.args, 1, 2);
    const { ports } =
      (await nodeContainer(run.workstation, ref)) ?? (await call(run, 'container', { ref }));
    for (const { host, container } of ports) {
      if (only === undefined) run.out(`${container}/tcp -> 0.0.0.0:${host}\n`);
      else if (Number.parseInt(only) === container) run.out(`0.0.0.0:${host}\n`);
    }
  },
  async commit(run) {
    const [ref = '', name] = counted(parseOptions(run.args, '').operands, 1, 2);
    const { config } = await call(run, 'container', { ref });
    const id = await call(run, 'commit', { ref, config, by: config.cmd.join(' ') });
    if (name) await tagImage(run, id, name);
    run.out(`${run.isPodman ? '' : 'sha256:'}${id}\n`);
  },
};
