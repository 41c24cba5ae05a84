import { absolutePath } from '../../../shell/paths.ts';
import { ToolError } from '../../../shell/ToolError.ts';
import {
  bind,
  failure,
  filesOf,
  GRACEFUL,
  joinSockets,
  socketOf,
  text,
  versionOf,
} from '../common.ts';
import { parseJson, parseStrings } from '../parseJson.ts';
import type { Model, ProgramHost, Reply, ServerRequest, Upstream } from '../Program.ts';
import type { RedisReply } from './commands.ts';
import { KEY_COMMANDS, matchesPattern, OK } from './commands.ts';
import type { Socket } from '../../images/Image.ts';
import { NEWEST } from '../../images/imageEnv.ts';
import { byteLength } from '../../../go/bytes.ts';
import { NO_SUCH_FILE } from '../../../shell/Files.ts';

type Settings = Readonly<Record<string, string>>;

interface RedisState {
  readonly settings: Settings;
  readonly entries: readonly (readonly [string, string | readonly string[]])[];
}

const KEYS_MAX = 2000;

const DEFAULTS: Settings = {
  port: '6379',
  bind: '* -::*',
  dir: '/data',
  save: '3600 1 300 100 60 10000',
  appendonly: 'no',
  maxmemory: '0',
  'maxmemory-policy': 'noeviction',
  requirepass: '',
  replicaof: '',
};

const EMPTY: RedisState = { settings: DEFAULTS, entries: [] };

/** Returns the request that carries a command to a Redis server. */
export function redisRequest(
  host: string,
  argv: readonly string[],
  port = 6379,
  password?: string,
): Upstream {
  const headers = { Protocol: 'redis', ...(password !== undefined && { Password: password }) };
  return { host, port, path: JSON.stringify(argv), headers };
}

function parseSettings(lines: readonly string[]): Settings {
  const pairs = lines.flatMap((line) => {
    const [, name, given = ''] = /^([\w-]+)\s*(.*)$/.exec(line.trim()) ?? [];
    if (name === undefined) return [];
    const [, amount, unit, binary] = /^(\d+)([kmg])(b?)$/.exec(given.toLowerCase()) ?? [];
    const value =
      unit && name === 'maxmemory'
        ? String(Number(amount) * (binary ? 1024 : 1000) ** ' kmg'.indexOf(unit))
        : given.replace(/^"(.*)"$/, '$1');
    return [[name.toLowerCase().replace('slaveof', 'replicaof'), value] as const];
  });
  return Object.fromEntries(pairs);
}

/** Returns the socket for `port` and the IPv4 addresses of `bind`. */
function socketIn({ bind: addresses = '', port }: Settings): Socket | undefined {
  const names = addresses.split(/\s+/).filter((name) => !name.includes(':'));
  const sockets = names.flatMap((name) => socketOf(`${name}:${port}`) ?? []);
  return sockets.length > 0 ? sockets.reduce(joinSockets) : socketOf(`:${port}`);
}

/** Writes the keys to the dump file, as JSON. */
function save({ settings, entries }: RedisState, host: ProgramHost): RedisReply {
  try {
    filesOf(host).write(`${settings['dir']}/dump.rdb`, JSON.stringify(entries));
    return OK;
  } catch (error) {
    if (!(error instanceof ToolError)) throw error;
    return { error: `ERR ${error.message}` };
  }
}

const reply = (value: RedisReply): Reply => text(JSON.stringify(value));

function serverCommand(argv: readonly string[], state: RedisState, host: ProgramHost): Reply {
  const { settings } = state;
  const [name = '', first, second = ''] = argv;
  const command = (/^config$/i.test(name) ? `${name} ${first}` : name).toLowerCase();
  switch (command) {
    case 'ping':
    case 'echo':
      return reply(first ?? { status: 'PONG' });
    case 'save':
    case 'bgsave':
      return reply(save(state, host));
    case 'info': {
      const role = settings['replicaof'] ? 'slave' : 'master';
      return reply(
        `# Server\r\nredis_version:${versionOf(host, NEWEST.redis)}\r\n\r\n# Replication\r\nrole:${role}\r\n`,
      );
    }
    case 'config get':
      return reply(
        Object.entries(settings).flatMap((p) => (matchesPattern(p[0], second) ? p : [])),
      );
    case 'config set': {
      const changed = { ...settings, ...parseSettings([argv.slice(2).join(' ')]) };
      return { ...reply(OK), config: { ...state, settings: changed } };
    }
    default:
      return reply({ error: `not modelled: Redis command ${command.toUpperCase()}` });
  }
}

/** A replica has no copy: it reads from its primary. */
function replicaRead({ path, upstream }: ServerRequest, settings: Settings): Reply {
  if (typeof upstream === 'object') return { response: upstream };
  if (upstream) return reply({ error: 'MASTERDOWN Link with MASTER is down' });
  const [host = '', port] = settings['replicaof']!.split(/\s+/);
  const password = settings['masterauth'] ?? '';
  return { upstream: redisRequest(host, parseStrings(path), socketOf(port)?.port, password) };
}

function rejects({ settings: { requirepass } }: RedisState, password: string | undefined): boolean {
  return Boolean(requirepass) && password !== requirepass;
}

/** Access control lists and included files, which may add users, are not modelled. */
function mayHaveUsers({ settings: { aclfile, include, user } }: RedisState): boolean {
  return (aclfile ?? include ?? user) !== undefined;
}

function execute(request: ServerRequest, state: RedisState, host: ProgramHost): Reply {
  const argv = parseStrings(request.path);
  const [word = '', key = '', ...args] = argv;
  const name = word.toLowerCase();
  const { requirepass, replicaof, appendonly } = state.settings;
  if (name === 'auth') {
    const error = 'WRONGPASS invalid username-password pair or user is disabled.';
    const hasUser = args.length === 0 || key === 'default' || mayHaveUsers(state);
    return reply(hasUser && argv.at(-1) === requirepass ? OK : { error });
  }
  if (rejects(state, request.headers['Password'])) {
    return reply({ error: 'NOAUTH Authentication required.' });
  }
  const command = KEY_COMMANDS.get(name);
  if (!command) return serverCommand(argv, state, host);
  if (argv.length <= command.arity[0] || argv.length > command.arity[1] + 1) {
    return reply({ error: `ERR wrong number of arguments for '${name}' command` });
  }
  if (replicaof && !command.writes) return replicaRead(request, state.settings);
  if (replicaof) return reply({ error: "READONLY You can't write against a read only replica." });
  const keys = new Map(state.entries);
  if (command.type && keys.has(key) && typeof keys.get(key) !== command.type) {
    return reply({ error: 'WRONGTYPE Operation against a key holding the wrong kind of value' });
  }
  const result = reply(command.run(keys, key, args));
  if (!command.writes) return result;
  if (keys.size > KEYS_MAX) return reply({ error: `not modelled: more than ${KEYS_MAX} keys` });
  const config = { ...state, entries: [...keys] };
  if (appendonly === 'yes') save(config, host);
  return { ...result, config };
}

/** Returns a reply in Redis' wire format. */
function serialize(value: RedisReply): string {
  if (value === null) return '$-1\r\n';
  if (typeof value === 'number') return `:${value}\r\n`;
  if (typeof value === 'string') return `$${byteLength(value)}\r\n${value}\r\n`;
  if ('status' in value) return `+${value.status}\r\n`;
  return 'error' in value
    ? `-${value.error}\r\n`
    : `*${value.length}\r\n${value.map(serialize).join('')}`;
}

/** Runs a command that `nc` or `telnet` has sent as text. */
function executeInline(request: ServerRequest, state: RedisState, host: ProgramHost): Reply {
  const line = request.body?.trim() ?? '';
  if (/^quit$/i.test(line)) return { response: { status: 0, server: '', body: serialize(OK) } };
  const path = JSON.stringify(line.split(/\s+/));
  const result = /[\n"']/.test(line)
    ? reply({ error: 'not modelled: quotes and several lines; use redis-cli' })
    : execute({ ...request, path }, state, host);
  if (!result.response) return result;
  const body = serialize((parseJson(result.response.body) ?? null) as RedisReply);
  return { ...result, response: { status: 0, server: '', body, staysOpen: true } };
}

/** Redis: settings, strings, lists, and a dump file. */
export const redis: Model<RedisState> = {
  start({ argv, env, cwd }, host) {
    if (/^(-v|--version)$/.test(argv[1] ?? '')) {
      return { stdout: `Redis server v=${versionOf(host, NEWEST.redis)}\n`, exit: 0 };
    }
    const files = filesOf(host, cwd);
    const [path = '', ...options] = ` ${argv.slice(1).join(' ')}`.split(' --').map((s) => s.trim());
    if (path !== '' && !files.find(path)) {
      return failure(
        `1:C # Fatal error, can't open config file '${path}': No such file or directory`,
        { is: 'fileFailed', path, error: NO_SUCH_FILE },
      );
    }
    const given = parseSettings([...(path === '' ? [] : files.read(path).split('\n')), ...options]);
    const requirepass = (host.image.needs && env['REDIS_PASSWORD']) ?? '';
    const dir = absolutePath(cwd, given['dir'] ?? '.');
    const settings: Settings = { ...DEFAULTS, requirepass, ...given, dir };
    const socket = socketIn(settings);
    if (!socket)
      return failure('1:M # Configured to not listen anywhere, exiting.', {
        is: 'addressInvalid',
        address: settings['port']!,
      });
    const entries = parseJson(files.find(`${dir}/dump.rdb`)?.text ?? '[]');
    if (!Array.isArray(entries) || !entries.every(Array.isArray)) {
      return failure('1:M # Wrong signature trying to load DB from file', {
        is: 'dataUnreadable',
        path: `${dir}/dump.rdb`,
      });
    }
    const sockets = [{ ...socket, protocol: 'tcp' as const }];
    const start = {
      stdout: `1:M * Running mode=standalone, port=${socket.port}.\n1:M * Ready to accept connections tcp\n`,
      onTerm: GRACEFUL,
      server: { model: 'redis-server', sockets, config: { settings, entries } },
      ...(settings['daemonize'] === 'yes' && { exit: 0 }),
    };
    const error = '1:M # Warning: Could not create server TCP listening socket';
    return bind(
      host,
      start,
      (port, { address = '*', reason }) => `${error} ${address}:${port}: bind: ${reason}`,
    );
  },
  respond(request, { config = EMPTY }, host) {
    const protocol = request.headers['Protocol'];
    if (protocol === 'raw') return executeInline(request, config, host);
    return protocol === 'redis' ? execute(request, config, host) : text('', 0);
  },
  judgeLogin({ user, password, isGuessed }, { config = EMPTY }) {
    const { requirepass: expected = '' } = config.settings;
    // Quoting is not modelled.
    if (password === undefined || mayHaveUsers(config) || /['"\\]/.test(expected)) return undefined;
    // Old clients leave out the user.
    if (user && user !== 'default') return isGuessed ? undefined : { part: 'user' };
    // Its settings are read without the white space around them.
    const isWrong = rejects(config, password) && rejects(config, password.trim());
    return isWrong ? { part: 'password', expected } : undefined;
  },
  onStop({ config = EMPTY }, host) {
    if (config.settings['save'] !== '') save(config, host);
    return undefined;
  },
};
