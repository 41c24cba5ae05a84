import { decodeFile } from '../../../engine/kubectl/manifest/decodeFile.ts';
import type { ContainerOptions, ImageConfig } from '../../../engine/api/DockerCall.ts';
import { readTree } from '../../../engine/shell/fileSets.ts';
import { absolutePath } from '../../../engine/shell/paths.ts';
import { NotModelled, ToolError } from '../../../engine/shell/ToolError.ts';
import type { Options } from '../../../engine/shell/tools/options.ts';
import { parseOptions } from '../../../engine/shell/tools/options.ts';
import { untilAborted } from '../../kubectl/client/untilAborted.ts';
import type { SessionOptions } from '../../kubectl/verbs/container/session.ts';
import { exchange } from '../../kubectl/verbs/container/session.ts';
import type { DockerRun, DockerVerb } from './DockerRun.ts';
import {
  call,
  counted,
  DaemonError,
  ignoreRefusal,
  parsePairs,
  report,
  send,
} from './DockerRun.ts';
import { ensureImage } from './images.ts';

const PROCESS = '+i|interactive t|tty e|env=';
const CREATE = `${PROCESS} name= rm p|publish= P|publish-all env-file= l|label= w|workdir= u|user= entrypoint= v|volume= restart=`;

const FIRST_RANDOM_PORT = 32_768;

/** The time from the stop signal to SIGKILL. */
export const STOP_SECONDS = 10;

/** Connects the terminal to a new process of a container, or to its main one. Returns the exit code. */
export function runProcess(run: DockerRun, ref: string, o: SessionOptions): Promise<number> {
  const { command, stdin } = o;
  const tty = o.tty && stdin && run.ask !== undefined;
  const sent = (input: object) =>
    send(run, { call: 'session', ref, ...(command && { command }), stdin, tty, input });
  return exchange(
    run,
    { ...o, tty },
    {
      request: async (input) => (await untilAborted(run.signal, sent(input))).streams!,
      notify: (input) => void sent(input).catch(() => undefined),
    },
  );
}

function configOf({ files, variables }: DockerRun, o: Options, image: ImageConfig): ImageConfig {
  const [entrypoint, args] = [o.value('entrypoint'), o.operands.slice(1)];
  const lines = o
    .values('env-file')
    .flatMap((path) => decodeFile(path, files.read(path)).match(/\S.*/g) ?? [])
    .filter((line) => !line.startsWith('#'));
  return {
    ...image,
    ...(entrypoint !== undefined && { entrypoint: entrypoint ? [entrypoint] : [], cmd: [] }),
    ...(args.length > 0 && { cmd: args }),
    env: { ...image.env, ...parsePairs([...lines, ...o.values('e')], variables) },
    labels: { ...image.labels, ...parsePairs(o.values('l')) },
    workingDir: absolutePath('/', o.value('w') ?? image.workingDir),
    user: o.value('u') ?? image.user,
  };
}

async function portsOf(
  run: DockerRun,
  words: readonly string[],
): Promise<ContainerOptions['ports']> {
  const used = (await call(run, 'containers', {})).flatMap((c) => c.ports.map((p) => p.host));
  let free = Math.max(FIRST_RANDOM_PORT - 1, ...used);
  return words.map((word) => {
    if (/-|\/udp/.test(word)) throw new NotModelled(`ranges of ports and UDP (${word})`);
    const [, given, inner] = /^(?:(?:[\d.]+:)?(\d*):)?(\d+)(?:\/tcp)?$/.exec(word) ?? [];
    const port = { host: Number(given) || ++free, container: Number(inner) };
    if (!(Math.max(port.host, port.container) < 65_536))
      throw new ToolError(`invalid port: ${word}`);
    if (run.ports?.serverAt(port.host))
      throw new DaemonError(
        `failed to bind host port 0.0.0.0:${port.host}/tcp: address already in use`,
      );
    return port;
  });
}

async function create(run: DockerRun, o: Options): Promise<string> {
  const [image = ''] = counted(o.operands, 1, Infinity);
  const copies = o.values('v').map((volume) => {
    const [source = '', path] = volume.split(':');
    if (!path || !/^[./]/.test(source))
      throw new NotModelled(`volumes of containers outside of Pods (${volume})`);
    run.err(`not modelled: bind mounts; the container gets a copy of ${source}\n`);
    return { path, name: '', files: readTree(run.files, source), owner: '' };
  });
  if ((o.value('restart') ?? 'no') !== 'no')
    run.err('not modelled: --restart; the container is not restarted\n');
  const config = configOf(run, o, (await ensureImage(run, image)).config);
  const ports = await portsOf(run, [...o.values('p'), ...(o.has('P') ? config.exposed : [])]);
  const flags = { stdin: o.has('i'), tty: o.has('t'), autoRemove: o.has('rm') };
  const ref = await call(run, 'create', {
    image,
    name: o.value('name') ?? '',
    config,
    ports,
    ...flags,
  });
  for (const copy of copies) await call(run, 'write', { ref, ...copy });
  return ref;
}

async function runContainer(run: DockerRun): Promise<number> {
  const o = parseOptions(run.args, `${CREATE} d|detach`);
  const ref = await create(run, o);
  if (run.ask && !o.has('d')) {
    const { config, image } = await call(run, 'container', { ref });
    if (config.entrypoint[0] === '/stand-in')
      run.err(
        `hint: Kubarium cannot run the code in ${image}. A stand-in runs instead, and you can stop it with Ctrl+C\n`,
      );
  }
  await call(run, 'start', { ref });
  if (o.has('d')) {
    run.out(`${ref}\n`);
    return 0;
  }
  try {
    return await runProcess(run, ref, { stdin: o.has('i'), tty: o.has('t'), replay: true });
  } finally {
    if (run.signal.aborted)
      await send(run, { call: 'stop', ref, graceUs: STOP_SECONDS * 1e6 }).catch(ignoreRefusal);
  }
}

/** Returns a container, or throws when it does not run. */
export async function runningContainer(run: DockerRun, ref = '') {
  const container = await call(run, 'container', { ref });
  if (container.state !== 'running')
    throw new DaemonError(`container ${container.id} is not running`);
  return container;
}

/** The verbs that create containers and processes. */
export const RUNNING_VERBS: Readonly<Record<string, DockerVerb>> = {
  create: async (run) => run.out(`${await create(run, parseOptions(run.args, CREATE))}\n`),
  run: (run) =>
    runContainer(run).catch((error: unknown) => {
      report(run, error);
      return /exec: .*(?:not found|no such file)/.test((error as Error).message) ? 127 : 125;
    }),
  async exec(run) {
    const o = parseOptions(run.args, PROCESS);
    const [ref, ...words] = counted(o.operands, 2, Infinity);
    const variables = Object.entries(parsePairs(o.values('e'), run.variables)).map((pair) =>
      pair.join('='),
    );
    const command = o.has('e') ? ['env', ...variables, ...words] : words;
    return runProcess(run, (await runningContainer(run, ref)).id, {
      command,
      stdin: o.has('i'),
      tty: o.has('t'),
    });
  },
  async attach(run) {
    const { id, stdin = false, tty = false } = await runningContainer(run, counted(run.args, 1)[0]);
    return runProcess(run, id, { stdin, tty });
  },
};
