import { SECOND } from '../../sim/time.ts';
import { keyOfRoot } from '../files/Disk.ts';
import { failure } from './common.ts';
import { dataOf } from './dataOf.ts';
import { mountAt } from './mountAt.ts';
import { settingsOf } from './plainServer.ts';
import type { Command, ProgramHost, Start } from './Program.ts';

/** A server that has the kernel lock a file in its data directory. */
interface DataLock {
  /** The end of its repository. */
  readonly image: RegExp;
  /** Its message, with `%` for the directory. */
  readonly error: string;
  readonly exit?: number;
  /** How long it keeps trying. */
  readonly seconds?: number;
  /** A setting with which it may do without the lock. */
  readonly unless?: RegExp;
}

/**
 * Each row follows the sources above it; "logs" are failures that users published. PostgreSQL has no
 * lock between containers, because `CreateLockFile` takes a file with its own process ID for a stale
 * one. No lock is simulated for Redis, Cassandra or CouchDB.
 */
const DATA_LOCKS: readonly DataLock[] = [
  // InnoDB's `os0file.cc` tries 100 times, a second apart. Kubernetes issue 124691, Bitnami's logs
  {
    image: /\/(?:mysql|percona)$/,
    error: '[ERROR] [InnoDB] Unable to lock ./ibdata1 error: 11',
    seconds: 100,
    unless: /innodb.(?:read.only|data.home.dir)/,
  },
  // Its manual on "Can't lock aria control file". A further wait of InnoDB is left out.
  {
    image: /\/mariadb$/,
    error:
      "[ERROR] mariadbd: Can't lock aria control file '%/aria_log_control' for exclusive use, error: 11. Will retry for 30 seconds",
    seconds: 30,
    unless: /aria.log.dir/,
  },
  // Logs, also of Bitnami's image
  {
    image: /\/mongo(?:db)?$/,
    error:
      'DBPathInUse: Unable to lock the lock file: %/mongod.lock (Resource temporarily unavailable). Another mongod instance is already running on the % directory',
    exit: 100,
  },
  // Its `StatusFile`, logs
  {
    image: /\/clickhouse(?:-server)?$/,
    error:
      'DB::Exception: Cannot lock file %/status. Another server instance in same directory is already running.',
    exit: 76,
  },
  // Logs
  {
    image: /\/elasticsearch$/,
    error: 'java.lang.IllegalStateException: failed to obtain node locks, tried [%]',
    unless: /max_+local_+storage_+nodes/i,
  },
  // Logs
  {
    image: /\/prometheus$/,
    error: 'opening storage failed: lock DB directory: resource temporarily unavailable',
    unless: /no-lockfile/,
  },
];

/** The time until a server gets to its lock; an estimate. Without a probe, its Pod is ready meanwhile. */
const START_US = 2 * SECOND;

/** Lets a server lock its data directory on a volume, or fails it because another one has. */
export function withDataLock(start: Start, command: Command, host: ProgramHost): Start {
  const { server } = start;
  const row = server && DATA_LOCKS.find(({ image }) => image.test(host.image.repository));
  const path = row && dataOf(command, host)?.path;
  const mount = path && mountAt(host, path);
  if (!server || !row || !mount || mount.readOnly) return start;
  const { error, exit, seconds, unless } = row;
  if (settingsOf(command, host).some((text) => unless?.test(text))) return start;
  const lock = keyOfRoot(mount) + path.slice(mount.path.length);
  const holder = host.lockHolder(lock, mount.sharesLocks);
  if (holder === undefined) return { ...start, server: { ...server, lock } };
  return {
    ...failure(
      error.replaceAll('%', () => path),
      { is: 'dataLocked', path, holder },
      exit,
    ),
    ...(seconds ? { retriesUs: seconds * SECOND } : { afterUs: START_US }),
  };
}
