import { MYSQL_X_PORT } from '../calls/protocols.ts';
import type { Socket } from '../images/Image.ts';
import {
  bind,
  failure,
  filesOf,
  flagOf,
  GRACEFUL,
  socketOf,
  text,
  unmodelled,
  versionOf,
} from './common.ts';
import {
  initdbFailure,
  initializeFailure,
  optionFailure,
  passwordFailure,
  versionFailure,
} from './databaseChecks.ts';
import { parseJson, parseStrings } from './parseJson.ts';
import type { Command, Model, ProgramHost, Reply, ServerRequest, Start } from './Program.ts';
import { NEWEST } from '../images/imageEnv.ts';
import { atListenAddresses } from './listenAddresses.ts';
import { majorVersion, OLD_POSTGRES_DATA } from '../images/databaseVersions.ts';
import {
  entryPointFailure,
  oldLayoutFailure,
  rootFailure,
  uninitializedFailure,
} from './databaseEntryPoints.ts';
import { MYSQL_DATA } from './dataOf.ts';
import { readOnlyFailure } from './readOnlyRoot.ts';
import { blogReply } from './storeBlog.ts';
import type { LoginPart } from '../../sim/FailureReason.ts';
import type { Accounts } from './databaseLogins.ts';
import {
  hasOneDatabase,
  ifCertain,
  mysqlDatabases,
  mysqlRejection,
  postgresDatabases,
  postgresRejection,
} from './databaseLogins.ts';

/** A data directory that a server has opened. */
interface Data {
  readonly accounts: Accounts;
  readonly isNew: boolean;
}

const NO_ACCOUNTS: Accounts = ['', '', '', ''];

/** The file in the data directory that stores the `Accounts`. */
const ACCOUNTS_FILE = 'accounts.json';

function tcp(
  address: string | undefined,
  port: number,
  command: Command,
  host: ProgramHost,
): readonly Socket[] {
  return atListenAddresses([{ port, ...socketOf(address), protocol: 'tcp' }], command, host);
}

/** Returns a variable, or the content of the file that `NAME_FILE` names. */
function secretOf({ env }: Pick<Command, 'env'>, host: ProgramHost, name: string): string {
  const path = env[`${name}_FILE`];
  return env[name] || (path ? filesOf(host).read(path).trimEnd() : '');
}

/** Returns the accounts in a data directory; undefined before the first start. */
function storedAccounts(host: ProgramHost, directory: string): Accounts | undefined {
  const stored = parseStrings(filesOf(host).find(`${directory}/${ACCOUNTS_FILE}`)?.text);
  return stored.length === 4 ? (stored as Accounts) : undefined;
}

function storeAccounts(host: ProgramHost, directory: string, accounts: Accounts): void {
  filesOf(host).write(`${directory}/${ACCOUNTS_FILE}`, JSON.stringify(accounts));
}

function initScripts(host: ProgramHost): { readonly notModelled?: string } {
  const directory = '/docker-entrypoint-initdb.d';
  return host.isPristine(directory) ? {} : { notModelled: `scripts in ${directory}` };
}

/** Reads the login that the shell's database clients send as a request. */
function loginOf({ path }: ServerRequest) {
  const login = parseJson(path) as Readonly<Record<string, string>> | undefined;
  const { user = '', password = '', database = '' } = login ?? {};
  return { user, password, database };
}

/** A client prints only `error`, and keeps `part` as the reason for its failure. */
function loginReply(part: LoginPart | undefined, reply: object): Reply {
  return {
    ...text(JSON.stringify({ ...reply, part })),
    rejection: part && { is: 'loginRejected', part },
  };
}

function postgresAccounts(command: Pick<Command, 'env'>, host: ProgramHost): Accounts | undefined {
  const of = (name: string): string => secretOf(command, host, `POSTGRES_${name}`);
  const isTrusting = of('HOST_AUTH_METHOD') === 'trust';
  if (!isTrusting && of('PASSWORD') === '') return undefined;
  const user = of('USER') || 'postgres';
  // initdb reads only the first line of the password.
  return ['', user, isTrusting ? '' : of('PASSWORD').split(/\r?\n|\r$/)[0]!, of('DB') || user];
}

/** Reads or initializes the data directory, or returns why the server does not start. */
function openPostgresData(command: Command, host: ProgramHost): Data | Start {
  const { argv, env, viaEntryPoint } = command;
  const directory = (!viaEntryPoint && flagOf(argv, 'D')) || (env['PGDATA'] ?? OLD_POSTGRES_DATA);
  const stored = storedAccounts(host, directory);
  const early = entryPointFailure(command, host, 'postgres') ?? rootFailure(command, host);
  if (early) return early;
  const accounts = stored ?? postgresAccounts(command, host);
  if (!stored && !command.viaEntryPoint) {
    const assumed: Data = { accounts: accounts ?? ['', 'postgres', '', 'postgres'], isNew: false };
    return (
      uninitializedFailure(command, host, directory) ?? readOnlyFailure(command, host) ?? assumed
    );
  }
  if (!accounts) {
    return failure(
      'Error: Database is uninitialized and superuser password is not specified.\n       You must specify POSTGRES_PASSWORD to a non-empty value for the superuser.',
      { is: 'variableMissing', variables: ['POSTGRES_PASSWORD'] },
    );
  }
  const files = filesOf(host);
  const major = majorVersion(host.image, host.spec.image);
  const refusal = stored
    ? versionFailure(files.find(`${directory}/PG_VERSION`)?.text, major, directory)
    : (oldLayoutFailure(host, directory) ?? initdbFailure(host, directory));
  if (refusal) return refusal;
  if (!stored) {
    storeAccounts(host, directory, accounts);
    if (major) files.write(`${directory}/PG_VERSION`, `${major}\n`);
  }
  return readOnlyFailure(command, host) ?? { accounts, isNew: !stored };
}

/** PostgreSQL: its first start and logins. */
export const postgres: Model<Accounts> = {
  start(command, host) {
    const { argv, env } = command;
    const version = versionOf(host, NEWEST.postgres);
    if (argv.includes('--version') || argv.includes('-V'))
      return { stdout: `postgres (PostgreSQL) ${version}\n`, exit: 0 };
    if (argv.includes('--help')) return unmodelled('postgres --help');
    const data = openPostgresData(command, host);
    if (!('accounts' in data)) return data;
    const { accounts, isNew } = data;
    const setting = argv.find((arg) => arg.startsWith('port='))?.slice('port='.length);
    const sockets = tcp(flagOf(argv, 'p', 'port') ?? setting ?? env['PGPORT'], 5432, command, host);
    const start = {
      stdout: isNew
        ? 'PostgreSQL init process complete; ready for start up.\n'
        : 'PostgreSQL Database directory appears to contain a database; Skipping initialization\n',
      stderr: `LOG:  listening on IPv4 address "${sockets[0]!.loopback ? '127.0.0.1' : '0.0.0.0'}", port ${sockets[0]!.port}\nLOG:  database system is ready to accept connections\n`,
      onTerm: GRACEFUL,
      server: { model: 'postgres', sockets, config: accounts },
      ...initScripts(host),
    };
    const error = 'LOG:  could not bind IPv4 address "0.0.0.0": Address already in use';
    return bind(host, start, () => `${error}\nFATAL:  could not create any TCP/IP sockets`);
  },
  respond(request, { config }, host) {
    if (request.headers['Protocol'] !== 'postgres') return text('', 0);
    const accounts = config ?? postgresAccounts(host.spec, host) ?? NO_ACCOUNTS;
    const login = loginOf(request);
    const { user, password, database } = login;
    const isTrusted = accounts[2] === '' || request.from.startsWith('127.');
    const part = postgresRejection(login, accounts, isTrusted)?.part;
    let error: string | undefined;
    if (part === 'database' && database === 'template0')
      error = 'FATAL:  database "template0" is not currently accepting connections';
    else if (part === 'database') error = `FATAL:  database "${database || user}" does not exist`;
    else if (part && isTrusted) error = `FATAL:  role "${user}" does not exist`;
    else if (part && password === '') error = 'fe_sendauth: no password supplied';
    else if (part) error = `FATAL:  password authentication failed for user "${user}"`;
    const version = versionOf(host, NEWEST.postgres);
    return loginReply(part, { error, version, databases: postgresDatabases(accounts) });
  },
  judgeLogin: (login, { config }, host) =>
    ifCertain(postgresRejection(login, config!), login, host),
  statedLogins(host) {
    const [, user, password, database] = postgresAccounts(host.spec, host) ?? [];
    const variables = {
      user: 'POSTGRES_USER',
      password: 'POSTGRES_PASSWORD',
      database: 'POSTGRES_DB',
    };
    return password ? [{ user, password, database, variables }] : [];
  },
};

function mysqlAccounts(command: Pick<Command, 'env'>, host: ProgramHost): Accounts | undefined {
  if (!host.image.needs?.some((name) => secretOf(command, host, name))) return undefined;
  const of = (name: string): string =>
    secretOf(command, host, `MARIADB_${name}`) || secretOf(command, host, `MYSQL_${name}`);
  const root = of('RANDOM_ROOT_PASSWORD') ? host.spec.podUid : of('ROOT_PASSWORD');
  const hasPassword = of('PASSWORD') !== '' || of('PASSWORD_HASH') !== '';
  return [root, hasPassword ? of('USER') : '', of('PASSWORD'), of('DATABASE')];
}

function mysqlVersion(host: ProgramHost): string {
  const isMariaDb = host.image.main === 'mariadbd';
  return isMariaDb ? `${versionOf(host, NEWEST.mariadb)}-MariaDB` : versionOf(host, NEWEST.mysql);
}

/** Returns the socket of the X Plugin, which MySQL has from 8.0 on. The server also starts without it. */
function xSockets({ argv }: Command, host: ProgramHost, main: number) {
  const isOff = argv.some((word) => /^--(?:skip[-_]mysqlx|mysqlx=(?:0|off))$/i.test(word));
  const { port = MYSQL_X_PORT } = socketOf(flagOf(argv, 'mysqlx-port')) ?? {};
  const socket = { port, protocol: 'tcp' } as const;
  const isLeftOut = isOff || port === main || /^5\.|MariaDB/.test(mysqlVersion(host));
  return isLeftOut || host.isInUse(port, socket) ? [] : [socket];
}

/** Reads or initializes the data directory, or returns why the server does not start. */
function openMysqlData(command: Command, host: ProgramHost): Data | Start {
  const version = mysqlVersion(host);
  const directory = flagOf(command.argv, 'datadir') ?? MYSQL_DATA;
  const early =
    optionFailure(command, host, version) ??
    entryPointFailure(command, host, 'mysql') ??
    readOnlyFailure(command, host);
  if (early) return early;
  const stored = storedAccounts(host, directory);
  if (stored) return { accounts: stored, isNew: false };
  const isByHand = command.argv.some((word) => word.startsWith('--initialize'));
  const accounts = mysqlAccounts(command, host);
  if (!isByHand && !command.viaEntryPoint) {
    const assumed: Data = { accounts: accounts ?? NO_ACCOUNTS, isNew: false };
    return uninitializedFailure(command, host, directory) ?? assumed;
  }
  if (!accounts) return passwordFailure(host);
  const user = secretOf(command, host, 'MYSQL_USER');
  const refusal = initializeFailure(command, host, { directory, version, user });
  if (refusal) return refusal;
  storeAccounts(host, directory, accounts);
  return { accounts, isNew: true };
}

function firstStartLog(command: Command, host: ProgramHost, [root, user]: Accounts): string {
  const isSkipped = host.image.main === 'mysqld' && !user && secretOf(command, host, 'MYSQL_USER');
  const warning =
    '[Warn] [Entrypoint]: MYSQL_USER specified, but missing MYSQL_PASSWORD; MYSQL_USER will not be created\n';
  const generated = `[Note] [Entrypoint]: GENERATED ROOT PASSWORD: ${root}\n`;
  return (isSkipped ? warning : '') + (root === host.spec.podUid ? generated : '');
}

/** MySQL and MariaDB: their first start and logins. */
export const mysqld: Model<Accounts> = {
  start(command, host) {
    const { argv, env } = command;
    const version = mysqlVersion(host);
    if (argv.includes('--version') || argv.includes('-V'))
      return { stdout: `mysqld  Ver ${version}\n`, exit: 0 };
    if (argv.includes('--help')) return unmodelled(`${argv[0]} --help`);
    const data = openMysqlData(command, host);
    if (!('accounts' in data)) return data;
    const sockets = tcp(flagOf(argv, 'port', 'P') ?? env['MYSQL_TCP_PORT'], 3306, command, host);
    const start = {
      stdout: data.isNew ? firstStartLog(command, host, data.accounts) : '',
      stderr: `[System] [MY-010931] [Server] ${argv[0]}: ready for connections. Version: '${version}'  port: ${sockets[0]!.port}\n`,
      onTerm: GRACEFUL,
      server: {
        model: 'mysqld',
        sockets: [...sockets, ...xSockets(command, host, sockets[0]!.port)],
        config: data.accounts,
      },
      ...initScripts(host),
    };
    const error = "Can't start server: Bind on TCP/IP port: Address already in use";
    return bind(host, start, () => `[ERROR] [MY-010262] [Server] ${error}`);
  },
  speaksFirst: () => true,
  respond(request, { config }, host) {
    if (request.headers['Protocol'] !== 'mysql') return text('mysql_native_password', 0);
    const blog = blogReply(request, host);
    if (blog) return blog;
    const accounts = config ?? mysqlAccounts(host.spec, host) ?? NO_ACCOUNTS;
    const login = loginOf(request);
    const { user, password, database } = login;
    const part = mysqlRejection(login, accounts, host)?.part;
    const client = request.from.startsWith('127.') ? 'localhost' : request.from;
    let error: string | undefined;
    if (part && part !== 'database') {
      error = `ERROR 1045 (28000): Access denied for user '${user}'@'${client}' (using password: ${password ? 'YES' : 'NO'})`;
    } else if (part && hasOneDatabase(user, host)) {
      error = `ERROR 1044 (42000): Access denied for user '${user}'@'%' to database '${database}'`;
    } else if (part) {
      error = `ERROR 1049 (42000): Unknown database '${database}'`;
    }
    return loginReply(part, {
      error,
      version: mysqlVersion(host),
      databases: mysqlDatabases(accounts, user, host),
    });
  },
  judgeLogin: (login, { config }, host) =>
    ifCertain(mysqlRejection(login, config!, host), login, host),
  statedLogins(host) {
    const { spec } = host;
    const [root, user, password, database] = mysqlAccounts(spec, host) ?? [];
    const named = (name: string): string =>
      `${secretOf(spec, host, `MARIADB_${name}`) ? 'MARIADB' : 'MYSQL'}_${name}`;
    const variables = {
      user: named('USER'),
      password: named('PASSWORD'),
      database: named('DATABASE'),
    };
    const ofRoot = { ...variables, password: named('ROOT_PASSWORD') };
    return [
      ...(root && root !== spec.podUid
        ? [{ user: 'root', password: root, database, variables: ofRoot }]
        : []),
      ...(user && user !== 'root' ? [{ user, password, database, variables }] : []),
    ];
  },
};

/** memcached: its port. */
export const memcached: Model = {
  start(command, host) {
    const sockets = tcp(flagOf(command.argv, 'p', 'port'), 11_211, command, host);
    const server = { model: 'memcached', sockets };
    const error = (port: number): string =>
      `failed to listen on TCP port ${port}: Address already in use`;
    return bind(host, { server, onTerm: { us: 0, code: 143 } }, error);
  },
  respond: () => text('ERROR', 0),
};
