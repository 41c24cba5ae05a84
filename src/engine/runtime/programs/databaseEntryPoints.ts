import { userOf } from '../environmentIn.ts';
import { OLD_POSTGRES_DATA, POSTGRES_HOME, usesVersionedData } from '../images/databaseVersions.ts';
import { hasCapability } from '../process/capabilities.ts';
import { mayBeInitialized } from './mayBeInitialized.ts';
import { failure, filesOf } from './common.ts';
import type { Command, ProgramHost, Start } from './Program.ts';

// What the entry point scripts of databases refuse, and what fails when `command` replaces them.

/** By the account of a server, the variables that its script also reads from `NAME_FILE`. */
const FILE_VARIABLES = {
  postgres: /^POSTGRES_(?:PASSWORD|USER|DB|INITDB_ARGS)$/,
  mysql: /^(?:MYSQL|MARIADB)_(?:ROOT_HOST|DATABASE|USER|PASSWORD|ROOT_PASSWORD)$/,
  mongodb: /^MONGO_INITDB_ROOT_(?:USERNAME|PASSWORD)$/,
};

const isRoot = ({ spec }: ProgramHost): boolean => userOf(spec).uid === 0;

/** Returns the failure of the steps that a script takes at every start. */
export function entryPointFailure(
  { env, viaEntryPoint }: Command,
  host: ProgramHost,
  account: keyof typeof FILE_VARIABLES,
): Start | undefined {
  if (!viaEntryPoint) return undefined;
  const doubled = Object.keys(env).find(
    (name) => FILE_VARIABLES[account].test(name) && env[name] && env[`${name}_FILE`],
  );
  if (doubled) {
    const start = account === 'mysql' ? '[ERROR] [Entrypoint]: Both' : 'error: both';
    return failure(`${start} ${doubled} and ${doubled}_FILE are set (but are exclusive)`, {
      is: 'variableDoubled',
      variable: doubled,
    });
  }
  const canSwitch = ['SETUID', 'SETGID'].every((name) => hasCapability(host.spec, name));
  if (!isRoot(host) || host.image.user || canSwitch) return undefined;
  return failure(`error: failed switching to "${account}": operation not permitted`, {
    is: 'cannotSwitchUser',
  });
}

/** Returns the failure of PostgreSQL 18 and later beside the volume or the data of an earlier version. */
export function oldLayoutFailure(host: ProgramHost, directory: string): Start | undefined {
  if (!usesVersionedData(host.image, directory)) return undefined;
  const files = filesOf(host);
  const isMounted = files.mountOf(OLD_POSTGRES_DATA)?.path === OLD_POSTGRES_DATA;
  const home = files.find(POSTGRES_HOME);
  const versions = home && files.allows(home, 4) ? files.list(POSTGRES_HOME) : [];
  // Without a mount there, earlier images wrote to a volume that ended with their container.
  const found = [
    POSTGRES_HOME,
    ...(isMounted ? [OLD_POSTGRES_DATA] : []),
    ...versions.map((version) => `${POSTGRES_HOME}/${version}/docker`),
  ].filter((path) => path !== directory && files.find(`${path}/PG_VERSION`));
  if (found.length === 0 && !isMounted) return undefined;
  return failure(
    [
      'Error: in 18+, these Docker images are configured to store database data in major-version-specific directories.',
      'Counter to that, there appears to be PostgreSQL data in:',
      `  ${found.join(' ') || `${OLD_POSTGRES_DATA} (unused mount/volume)`}`,
      'Data of an earlier version must be upgraded using "pg_upgrade".',
      `The suggested container configuration for 18+ is to place a single mount at ${POSTGRES_HOME}.`,
    ].join('\n       '),
    isMounted ? { is: 'oldDataPath' } : { is: 'dataOfOtherVersion', path: directory },
  );
}

/** Returns the failure of PostgreSQL when no script has switched from root to its account. */
export function rootFailure(command: Command, host: ProgramHost): Start | undefined {
  if (command.viaEntryPoint || !isRoot(host)) return undefined;
  return failure(
    '"root" execution of the PostgreSQL server is not permitted.\nThe server must be started under an unprivileged user ID.',
    { is: 'entryPointSkipped' },
  );
}

/** Returns the failure of a server that skips its entry point, if nothing else initializes its data. */
export function uninitializedFailure(
  command: Command,
  host: ProgramHost,
  directory: string,
): Start | undefined {
  const { argv } = command;
  if (mayBeInitialized(command, host, directory)) return undefined;
  if (host.image.main === 'postgres') {
    const file = `the server configuration file "${directory}/postgresql.conf"`;
    return failure(
      `postgres: could not access ${file}: No such file or directory`,
      { is: 'entryPointSkipped' },
      2,
    );
  }
  if (host.image.main === 'mysqld')
    return failure('[ERROR] [MY-011011] [Server] Failed to find valid data directory.', {
      is: 'entryPointSkipped',
    });
  return failure(
    isRoot(host) && !argv.some((word) => /^(?:-u|--user)/.test(word))
      ? `${argv[0]}: Please consult the Knowledge Base to find out how to run mysqld as root!`
      : "[ERROR] Fatal error: Can't open and lock privilege tables: Table 'mysql.db' doesn't exist",
    { is: 'entryPointSkipped' },
  );
}
