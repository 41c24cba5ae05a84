import { FileError } from '../../shell/ToolError.ts';
import { parseImageName } from '../images/imageName.ts';
import { failure, filesOf, flagOf } from './common.ts';
import type { Command, ProgramHost, Start } from './Program.ts';
import { entryPointFailure } from './databaseEntryPoints.ts';
import { mayBePrepared } from './dataDirectories.ts';
import { dataOf, MONGO_DATA } from './dataOf.ts';
import { mountAt } from './mountAt.ts';
import { settingsOf } from './plainServer.ts';
import { readOnlyFailure } from './readOnlyRoot.ts';
import { NO_SUCH_FILE } from '../../shell/Files.ts';

// What the official images of databases check before their server starts.
// The messages are shortened from those of their entry points and of published logs.

/** Options of MySQL, each with the first version that has it and the first that no longer does. */
const MYSQL_OPTIONS: readonly (readonly [name: RegExp, from: number, until: number])[] = [
  [/^(?:ignore-db-dir|query-cache-(?:size|type|limit)|innodb-(?:file-format|large-prefix))$/, 0, 8],
  [/^skip-host-cache$/, 0, 8.3],
  [/^default-authentication-plugin$/, 0, 8.4],
  [/^mysql-native-password$/, 8.4, 9],
];

const NO_SPACE = 'No space left on device';

const ERROR_NUMBERS: Readonly<Record<string, number>> = {
  'Not a directory': 20,
  [NO_SPACE]: 28,
  'Read-only file system': 30,
};

/** Creates a data directory, and returns why the container's user cannot write to it. */
function writeError(host: ProgramHost, directory: string): string | undefined {
  const files = filesOf(host);
  const probe = `${directory}/is_writable`;
  try {
    files.makeDirectories(directory);
    files.write(probe, '');
    // A full disk still takes an empty file.
    try {
      files.write(probe, '1');
    } finally {
      files.remove(probe);
    }
    return undefined;
  } catch (error) {
    if (error instanceof FileError) return error.reason;
    throw error;
  }
}

/** Lists a data directory, without a `lost+found` that an init container may really have removed. */
function namesIn(host: ProgramHost, directory: string): readonly string[] {
  const mount = mountAt(host, directory);
  const mayBeRemoved = mount && mayBePrepared(host, mount.volume);
  return filesOf(host)
    .list(directory)
    .filter((name) => name !== 'lost+found' || !mayBeRemoved);
}

/** Returns the failure of PostgreSQL's `initdb` in a directory without a database. */
export function initdbFailure(host: ProgramHost, directory: string): Start | undefined {
  const files = filesOf(host);
  const reason = writeError(host, directory);
  const node = files.find(directory);
  if (!node)
    return failure(`mkdir: cannot create directory '${directory}': ${reason}`, {
      is: 'fileFailed',
      path: directory,
      error: reason ?? NO_SUCH_FILE,
    });
  if (reason === NO_SPACE)
    return failure(`FATAL:  could not write lock file "postmaster.pid": ${reason}`, {
      is: 'fileFailed',
      path: directory,
      error: reason,
    });
  const names = reason && !files.allows(node, 4) ? [] : namesIn(host, directory);
  if (names.length > 0 && !names.includes('PG_VERSION')) {
    const hint = names.includes('lost+found')
      ? '\ninitdb: detail: It contains a lost+found directory, perhaps due to it being a mount point.\ninitdb: hint: Using a mount point directly as the data directory is not recommended.\nCreate a subdirectory under the mount point.'
      : '';
    return failure(`initdb: error: directory "${directory}" exists but is not empty${hint}`, {
      is: 'dataNotEmpty',
      path: directory,
    });
  }
  // As root the entry point takes the directory over, and the image's own belongs to its user.
  const uid = host.image.user ? 0 : (host.spec.user?.uid ?? 0);
  const mount = mountAt(host, directory);
  const isForeign = uid !== 0 && node.uid !== uid && mount && !mount.isOwnerUnknown;
  const why = isForeign ? 'Operation not permitted' : reason;
  return why === undefined
    ? undefined
    : failure(
        `initdb: error: could not change permissions of directory "${directory}": ${why}`,
        isForeign
          ? { is: 'dataNotOwned', path: directory }
          : { is: 'fileFailed', path: directory, error: why },
      );
}

/** Returns the failure of PostgreSQL on the data of another major version. */
export function versionFailure(
  stored: string | undefined,
  major: number | undefined,
  directory: string,
): Start | undefined {
  if (!stored || !major || Number.parseInt(stored) === major) return undefined;
  return failure(
    `FATAL:  database files are incompatible with server\nDETAIL:  The data directory was initialized by PostgreSQL version ${stored.trim()}, which is not compatible with this version ${major}.`,
    { is: 'dataOfOtherVersion', path: directory },
  );
}

/** Returns the release series of MySQL, such as 8.4, which the tag `8` means; 0 for MariaDB. */
function seriesOf({ spec }: ProgramHost, version: string): number {
  if (version.includes('MariaDB')) return 0;
  const { tag } = parseImageName(spec.image);
  if (tag === '8-debian') return 8;
  return { 5: 5.7, 8: 8.4 }[Number(/^\d+(?![.\d])/.exec(tag)?.[0])] ?? Number.parseFloat(version);
}

/** Returns the failure of MySQL for an option that its version does not have. */
export function optionFailure({ argv }: Command, host: ProgramHost, version: string) {
  const { repository, tag } = parseImageName(host.spec.image);
  // The version of any other image, or of a digest, is only a guess.
  if (!repository.endsWith('/library/mysql') || tag === '') return undefined;
  const series = seriesOf(host, version);
  const wrong = argv.find((word) => {
    const name = /^--([\w-]+)/.exec(word)?.[1]?.replaceAll('_', '-') ?? '';
    return MYSQL_OPTIONS.some(
      ([n, from, until]) => n.test(name) && (series < from || series >= until),
    );
  });
  if (wrong === undefined) return undefined;
  const error = wrong.includes('=')
    ? `[MY-000067] [Server] unknown variable '${wrong.slice(2)}'`
    : `[MY-000068] [Server] unknown option '${wrong}'`;
  return failure(`[ERROR] ${error}.\n[ERROR] [MY-010119] [Server] Aborting`, {
    is: 'argumentInvalid',
    argument: wrong,
  });
}

/** Returns the failure of MySQL or MariaDB without any of the variables for the root password. */
export function passwordFailure({ image }: ProgramHost): Start {
  const { needs = [] } = image;
  const own = needs.filter((name) => name.startsWith('MARIADB_'));
  const advice =
    own.length > 1
      ? `\tYou need to specify one of ${own.slice(0, -1).join(', ')} and ${own.at(-1)}`
      : `    You need to specify one of the following as an environment variable:\n    - ${needs.join('\n    - ')}`;
  return failure(
    `[ERROR] [Entrypoint]: Database is uninitialized and password option is not specified\n${advice}`,
    { is: 'variableMissing', variables: needs },
  );
}

/** The hashes that MariaDB takes, each with the variables that it excludes. */
const HASHES = [
  {
    variable: 'MARIADB_ROOT_PASSWORD_HASH',
    excludes:
      /^(?:(?:MARIADB|MYSQL)_(?:ROOT_PASSWORD(?:_FILE)?|RANDOM_ROOT_PASSWORD)|MARIADB_ALLOW_EMPTY_ROOT_PASSWORD|MYSQL_ALLOW_EMPTY_PASSWORD)$/,
    inMessage: 'another MARIADB_ROOT_PASSWORD*',
  },
  {
    variable: 'MARIADB_PASSWORD_HASH',
    excludes: /^(?:MARIADB|MYSQL)_PASSWORD(?:_FILE)?$/,
    inMessage: 'MARIADB_PASSWORD',
  },
] as const;

/** Models: MariaDB/mariadb-docker docker-entrypoint.sh docker_verify_minimum_env */
function hashConflict({ env }: Command): Start | undefined {
  const given = Object.keys(env).filter((name) => env[name]);
  for (const { variable: hash, excludes, inMessage } of HASHES) {
    const variable = given.find((name) => name === hash || name === `${hash}_FILE`);
    const other = given.find((name) => excludes.test(name));
    if (!variable || !other) continue;
    const message = `[ERROR] [Entrypoint]: Cannot specify ${hash} and ${inMessage} option.`;
    return failure(message, { is: 'variablesConflict', variable, other });
  }
  return undefined;
}

/** MariaDB's entry point passes a hash to `IDENTIFIED BY PASSWORD`. */
function hashFailure({ env }: Command): Start | undefined {
  const variable = HASHES.map((hash) => hash.variable).find(
    (name) => ![0, 16, 41].includes(env[name]?.length ?? 0),
  );
  if (variable === undefined) return undefined;
  return failure('ERROR 1372 (HY000): Password hash should be a 41-digit hexadecimal number', {
    is: 'hashInvalid',
    variable,
  });
}

/** Returns the failure of the first start of MySQL or MariaDB. */
export function initializeFailure(
  command: Command,
  host: ProgramHost,
  { directory, version, user }: Readonly<Record<'directory' | 'version' | 'user', string>>,
): Start | undefined {
  const series = seriesOf(host, version);
  if (user === 'root' && series > 0 && !host.image.user) {
    return failure(
      '[ERROR] [Entrypoint]: MYSQL_USER="root", MYSQL_USER and MYSQL_PASSWORD are for configuring a regular user and cannot be used for the root user',
      { is: 'userReserved', variable: 'MYSQL_USER' },
    );
  }
  const takesHashes = host.image.main === 'mariadbd';
  const invalid = takesHashes && (hashConflict(command) ?? hashFailure(command));
  if (invalid) return invalid;
  const reason = writeError(host, directory);
  if (reason) {
    const number = ERROR_NUMBERS[reason] ?? 13;
    const error = `${series >= 8 ? 'OS errno' : 'Errcode:'} ${number} - ${reason}`;
    return failure(
      `${command.argv[0]}: Can't create/write to file '${directory}/is_writable' (${error})`,
      {
        is: 'fileFailed',
        path: directory,
        error: reason,
      },
    );
  }
  const ignored =
    series >= 8
      ? ['lost+found']
      : settingsOf(command, host).flatMap((text) => text.match(/ignore.db.dir.*/g) ?? []);
  const names = namesIn(host, directory).filter(
    (name) =>
      !name.startsWith('.') && !ignored.some((line) => line.split(/[\s="']/).includes(name)),
  );
  if (series < 5.7 || names.length === 0 || names.includes('mysql')) return undefined;
  // A configuration file may have chosen another directory.
  if (!dataOf(command, host)) return undefined;
  return failure(
    `[ERROR] ${series >= 8 ? '[MY-010457] [Server] ' : ''}--initialize specified but the data directory has files in it. Aborting.`,
    { is: 'dataNotEmpty', path: directory },
  );
}

/** Returns the failure of the official image of MongoDB. */
export function mongoFailure(command: Command, host: ProgramHost): Start | undefined {
  const { argv, env, viaEntryPoint } = command;
  if (host.image.main !== 'mongod' || /^(?:--?)(?:version|help|h)$/.test(argv[1] ?? ''))
    return undefined;
  const refusal = entryPointFailure(command, host, 'mongodb') ?? readOnlyFailure(command, host);
  if (refusal) return refusal;
  const names = ['MONGO_INITDB_ROOT_USERNAME', 'MONGO_INITDB_ROOT_PASSWORD'];
  const given = names.filter((name) => env[name] || env[`${name}_FILE`]);
  if (given.length === 1 && viaEntryPoint) {
    return failure(
      `error: missing '${names.join("' or '")}'\n       both must be specified for a user to be created`,
      { is: 'variableMissing', variables: names.filter((name) => name !== given[0]) },
    );
  }
  const directory = flagOf(argv, 'dbpath') ?? MONGO_DATA;
  // The image's own volume is always writable.
  if (directory === MONGO_DATA && mountAt(host, directory)?.path !== directory) return undefined;
  const reason = flagOf(argv, 'config', 'f') === undefined && writeError(host, directory);
  if (!reason) return undefined;
  const error =
    reason === NO_SPACE
      ? `Unable to write the lock file in ${directory}: ${reason}`
      : `Attempted to create a lock file on a read-only directory: ${directory}`;
  return failure(
    `exception in initAndListen: IllegalOperation: ${error}, terminating`,
    { is: 'fileFailed', path: directory, error: reason },
    100,
  );
}
