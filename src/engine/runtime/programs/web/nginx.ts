import { isRaw } from '../../../network/sockets/PodServers.ts';
import { absolutePath, baseName } from '../../../shell/paths.ts';
import { ToolError } from '../../../shell/ToolError.ts';
import { MS } from '../../../sim/time.ts';
import type { Socket } from '../../images/Image.ts';
import { hasCapability } from '../../process/capabilities.ts';
import type { BindError } from '../common.ts';
import { bind, failure, filesOf, flagOf, GRACEFUL, joinSockets } from '../common.ts';
import type { Command, Model, ProgramHost, Server, Start } from '../Program.ts';
import { checkNginx } from './checkNginx.ts';
import { includedFiles } from './includedFiles.ts';
import { certificateOf, loadCertificates } from './nginxCertificates.ts';
import { parseNginx, systemCall } from './parseNginx.ts';
import { socketsOfSite } from './routing.ts';
import { ACCESS_LOG, serverName, nginxBadRequest, serveWeb, welcomeReply } from './serveWeb.ts';
import type { Directive, WebConfig } from './WebConfig.ts';
import { descendants, directoryConfig, named } from './WebConfig.ts';
import { localLogTime, withZoneNote } from '../localTime.ts';

const MAIN_FILE = '/etc/nginx/nginx.conf';

/** The settings of a server without `config`: those of the official image. */
const USUAL = directoryConfig('nginx', '/usr/share/nginx/html');
const USUAL_SERVER = { model: 'nginx', sockets: [{ port: 80 }] };

/** nginx tries a port five times, half a second apart. */
const BIND_US = 2500 * MS;

/** Replaces variables in /etc/nginx/templates, as the image's entry point does. */
function renderTemplates({ env }: Command, host: ProgramHost): void {
  const files = filesOf(host);
  for (const path of includedFiles(files, '/etc/nginx/templates/*.template')) {
    const rendered = files.read(path).replace(/\$\{\w+\}|\$\w+/g, (reference) => {
      const name = reference.replace(/\W/g, '');
      return Object.hasOwn(env, name) ? env[name]! : reference;
    });
    files.write(`/etc/nginx/conf.d/${baseName(path).replace(/\.template$/, '')}`, rendered);
  }
}

/** As root, a starting nginx gives a temporary directory to its workers' user. Models: ngx_create_paths */
function checkChown(path: string, main: readonly Directive[], host: ProgramHost): void {
  const { spec, image, servers } = host;
  if (spec.user?.uid || servers.length > 0 || hasCapability(spec, 'CHOWN')) return;
  // Other images may come with these directories.
  if (image.repository !== 'docker.io/library/nginx') return;
  const files = filesOf(host, '/etc/nginx');
  const user = named(main, 'user')[0]?.args[0] ?? 'nginx';
  const accounts = files.find('/etc/passwd')?.text.split('\n');
  const uid = accounts?.find((line) => line.startsWith(`${user}:`))?.split(':')[2];
  if (uid === undefined || files.stat(path).uid === Number(uid)) return;
  throw new ToolError(`chown("${path}", ${uid}) failed (1: Operation not permitted)`, 1, {
    is: 'cannotChown',
  });
}

/** Creates the files that nginx needs. It fails here without the rights for them. */
function createFiles(main: readonly Directive[], host: ProgramHost): void {
  const files = filesOf(host, '/etc/nginx');
  const all = descendants(main);
  const paths = (name: string, usual: string): readonly string[] => {
    const given = named(all, name).map((d) => d.args[0] ?? usual);
    return given.length > 0 ? given : [usual];
  };
  const others = all.filter((d) =>
    /^(?:proxy|fastcgi|uwsgi|scgi)_(?:cache|temp)_path$/.test(d.name),
  );
  const temporary = paths('client_body_temp_path', '/var/cache/nginx/client_temp');
  // nginx creates a directory, but not its parents.
  for (const path of [...temporary, ...others.flatMap((d) => d.args[0] ?? [])]) {
    if (!files.find(path)) systemCall('mkdir', path, () => files.makeDirectory(path));
    checkChown(path, main, host);
  }
  const logs = [...paths('access_log', ACCESS_LOG), ...paths('error_log', 'stderr')];
  for (const path of [...logs, ...paths('pid', '/run/nginx.pid')]) {
    const isFile = /^\/(?!dev\/|proc\/)[^$]*$/.test(path) && !files.find(path, false);
    if (isFile)
      systemCall('open', path, () => files.write(path, path.endsWith('.pid') ? '1\n' : ''));
  }
}

/** Returns the names that nginx resolves while it reads its configuration. */
function upstreamNames(http: readonly Directive[]): Record<string, string> {
  const groups = named(http, 'upstream');
  const members = groups.flatMap((group) => named(group.block, 'server'));
  const pairs = [...members, ...named(descendants(http), 'proxy_pass')].flatMap((d) => {
    const name = /^(?:https?:\/\/)?([\w.-]+)[^$]*$/.exec(d.args[0] ?? '')?.[1];
    const isGroup = d.name === 'proxy_pass' && groups.some((group) => group.args[0] === name);
    if (name === undefined || isGroup || /^([\d.]+|unix)$/.test(name)) return [];
    return [[name, `nginx: [emerg] host not found in upstream "${name}" in ${d.at}`] as const];
  });
  return Object.fromEntries(pairs);
}

function configure(file: string, globals: string, host: ProgramHost): Start {
  const main = parseNginx(filesOf(host), file, globals);
  const ignored = checkNginx(main);
  createFiles(main, host);
  const http = named(main, 'http')[0]?.block ?? [];
  const sockets = new Map<number, Socket>();
  for (const socket of named(http, 'server').flatMap(socketsOfSite)) {
    sockets.set(socket.port, joinSockets(sockets.get(socket.port) ?? socket, socket));
  }
  const config: WebConfig = {
    flavor: 'nginx',
    http,
    file,
    ...loadCertificates(http, filesOf(host)),
  };
  return {
    server: { model: 'nginx', sockets: [...sockets.values()], config },
    resolves: upstreamNames(http),
    ...(named(main, 'daemon')[0]?.args[0] !== 'off' && { exit: 0 }),
    ...(ignored.length > 0 && { notModelled: `nginx directives ${ignored.join(', ')}` }),
  };
}

function bindError(port: number, { address, errno, reason }: BindError): string {
  if (address) return `nginx: [emerg] bind() to ${address}:${port} failed (${errno}: ${reason})`;
  const line = `nginx: [emerg] bind() to 0.0.0.0:${port} failed (98: Address already in use)\n`;
  return `${line.repeat(5)}nginx: [emerg] still could not bind()`;
}

function signal(name: string, host: ProgramHost): Start {
  if (!/^(stop|quit|reload|reopen)$/.test(name))
    return failure(`nginx: invalid option: "-s ${name}"`, {
      is: 'argumentInvalid',
      argument: name,
    });
  const running = host.servers.find((s) => s.model === 'nginx') as Server<WebConfig> | undefined;
  if (!running) {
    return failure('nginx: [error] open() "/run/nginx.pid" failed (2: No such file or directory)', {
      is: 'serverNotRunning',
    });
  }
  const done = { stderr: `${localLogTime(host)} [notice] 1#1: signal process started\n`, exit: 0 };
  if (name === 'reopen') return done;
  if (name === 'quit') return { ...done, replaces: running, signal: 'QUIT' };
  if (name !== 'reload') return { ...done, replaces: running };
  const next = configure(running.config?.file ?? MAIN_FILE, '', host);
  return bind(host, { ...next, ...done, resolves: {}, replaces: running }, bindError);
}

function test(file: string, dumps: boolean, host: ProgramHost): Start {
  const files = filesOf(host);
  const main = parseNginx(files, file, '');
  checkNginx(main);
  loadCertificates(named(main, 'http')[0]?.block ?? [], files);
  const paths = new Set(dumps ? descendants(main).map((d) => d.at!.replace(/:\d+$/, '')) : []);
  return {
    stdout: [...paths].map((p) => `# configuration file ${p}:\n${files.read(p)}\n`).join(''),
    stderr: `nginx: the configuration file ${file} syntax is ok\nnginx: configuration file ${file} test is successful\n`,
    exit: 0,
  };
}

/** Returns whether the official image starts as it is, so that no file has to be read. */
function isUnchanged(host: ProgramHost): boolean {
  const { spec, image, isPristine } = host;
  const hasRights = !spec.user?.uid && !spec.readOnlyRoot && !spec.security?.capabilities?.drop;
  return (
    hasRights && !image.model && !image.user && isPristine('/etc/nginx') && isPristine('/var/log')
  );
}

function run(command: Command, host: ProgramHost): Start {
  const { argv } = command;
  const version = serverName('nginx', host);
  if (/^-v$/i.test(argv[1] ?? '')) return { stderr: `nginx version: ${version}\n`, exit: 0 };
  const wrong = argv.find(
    (a, i) => i > 0 && !/^-[tTqspecg]/.test(a) && !/^-[specg]$/.test(argv[i - 1]!),
  );
  if (wrong !== undefined)
    return failure(`nginx: invalid option: "${wrong}"`, { is: 'argumentInvalid', argument: wrong });
  const file = absolutePath('/etc/nginx', flagOf(argv, 'c') ?? MAIN_FILE);
  if (argv.includes('-t') || argv.includes('-T')) return test(file, argv.includes('-T'), host);
  if (argv.includes('-s')) return signal(flagOf(argv, 's')!, host);
  const globals = flagOf(argv, 'g') ?? '';
  const isUsual = file === MAIN_FILE && globals === 'daemon off;' && isUnchanged(host);
  const hasEntrypoint = host.spec.command.length === 0;
  if (hasEntrypoint && !isUsual) renderTemplates(command, host);
  const notices = ['using the "epoll" event method', version, 'start worker processes'];
  const time = localLogTime(host);
  const start = {
    stdout: hasEntrypoint
      ? '/docker-entrypoint.sh: Configuration complete; ready for start up\n'
      : '',
    stderr: notices.map((notice) => `${time} [notice] 1#1: ${notice}\n`).join(''),
    onTerm: GRACEFUL,
    ...(isUsual ? { server: USUAL_SERVER } : configure(file, globals, host)),
  };
  const bound = bind(host, start, bindError);
  return bound.server ? bound : { ...bound, afterUs: BIND_US };
}

/** nginx. It reads its configuration at its start and at `nginx -s reload`. */
export const nginx: Model<WebConfig> = {
  knowsTls: true,
  usualConfig: USUAL,
  start(command, host) {
    try {
      return withZoneNote(run(command, host), host);
    } catch (error) {
      if (!(error instanceof ToolError)) throw error;
      return failure(
        `nginx: [emerg] ${error.message}`,
        error.failure ?? {
          is: 'configInvalid',
          at: flagOf(command.argv, 'c') ?? MAIN_FILE,
          detail: error.message,
        },
      );
    }
  },
  certificate: ({ config }, port, name = '') => config && certificateOf(config, port, name),
  respond(request, { config }, host) {
    if (isRaw(request)) return nginxBadRequest(request, host);
    const isHome = !config && request.path === '/' && !request.method && !request.body;
    const isWelcome = isHome && host.isPristine('/usr') && host.isPristine('/var/log');
    return isWelcome ? welcomeReply(request, host) : serveWeb(request, config ?? USUAL, host);
  },
};
