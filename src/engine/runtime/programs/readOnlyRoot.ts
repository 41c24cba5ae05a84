import { failure, filesOf } from './common.ts';
import { settingsOf } from './plainServer.ts';
import type { Command, ProgramHost, Start } from './Program.ts';

/** A directory beside the data in which a database creates files. */
interface WrittenDirectory {
  readonly servers: readonly string[];
  readonly path: string;
  /** A setting that may choose another directory. */
  readonly movedBy: RegExp;
  readonly error: string;
  readonly exit?: number;
}

const WRITTEN: readonly WrittenDirectory[] = [
  {
    servers: ['postgres'],
    path: '/run/postgresql',
    movedBy: /unix.socket.directories|config.file|^-k/,
    error:
      'FATAL:  could not create lock file "/var/run/postgresql/.s.PGSQL.5432.lock": Read-only file system',
  },
  {
    servers: ['mysqld', 'mariadbd'],
    path: '/tmp',
    movedBy: /tmpdir|^--defaults|^-t/i,
    error: "Can't create/write to file '/tmp/ibXXXXXX' (OS errno 30 - Read-only file system)",
  },
  {
    servers: ['mysqld'],
    path: '/run/mysqld',
    movedBy: /socket|^--(?:no-)?defaults/,
    error:
      '[ERROR] [MY-010273] [Server] Could not create unix socket lock file /var/run/mysqld/mysqld.sock.lock.',
  },
  {
    servers: ['mariadbd'],
    path: '/run/mysqld',
    movedBy: /socket|^--(?:no-)?defaults/,
    error:
      "[ERROR] Can't start server : Bind on unix socket: Read-only file system\n[ERROR] Do you already have another server running on socket: /run/mysqld/mysqld.sock ?",
  },
  {
    servers: ['mongod'],
    path: '/tmp',
    movedBy: /socket|^(?:--config|-f)\b/i,
    error: 'Failed to unlink socket file /tmp/mongodb-27017.sock: Read-only file system',
    exit: 14,
  },
];

/** Returns the failure of a database that cannot create its socket or its temporary files. */
export function readOnlyFailure(command: Command, host: ProgramHost): Start | undefined {
  const { spec, image } = host;
  // Images with a user of their own come from other makers, and have other paths.
  if (!spec.readOnlyRoot || image.user) return undefined;
  const hasUnknownSettings = spec.mounts?.some(
    ({ path, files }) => !files && path.startsWith('/etc/'),
  );
  if (hasUnknownSettings) return undefined;
  const settings = settingsOf(command, host);
  const refused = WRITTEN.find(
    ({ servers, path, movedBy }) =>
      servers.includes(image.main) &&
      filesOf(host).mountOf(path)?.readOnly &&
      !settings.some((text) => movedBy.test(text)),
  );
  return (
    refused &&
    failure(
      refused.error,
      { is: 'fileFailed', path: refused.path, error: 'Read-only file system' },
      refused.exit,
    )
  );
}
