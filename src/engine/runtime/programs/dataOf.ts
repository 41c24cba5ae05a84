import { absolutePath, baseName } from '../../shell/paths.ts';
import { OLD_POSTGRES_DATA } from '../images/databaseVersions.ts';
import { dataServerOf, directoryOf } from './dataDirectories.ts';
import type { Command, ProgramHost } from './Program.ts';

/** The default data directory of MySQL and MariaDB. */
export const MYSQL_DATA = '/var/lib/mysql';

/** MongoDB's default data directory. */
export const MONGO_DATA = '/data/db';

/** The data directory of a server. */
export interface ServerData {
  readonly path: string;
  /** No setting of the user has chosen the path. */
  readonly isDefault: boolean;
  readonly isDatabase: boolean;
}

/** The databases that start as root, which `dataDirectories.ts` does not list. */
function databaseOf({ image, spec }: ProgramHost) {
  switch (image.main) {
    case 'postgres':
      return {
        path: absolutePath('/', spec.env['PGDATA'] || OLD_POSTGRES_DATA),
        movedBy: /data.directory|^-D/,
      };
    case 'mysqld':
    case 'mariadbd':
      return {
        path: MYSQL_DATA,
        setting: '--datadir',
        movedBy: /datadir(?!\s*=\s*\/var\/lib\/mysql\/?(?:\s|$))|^--defaults|^-h/,
      };
    case 'mongod':
      return { path: MONGO_DATA, setting: '--dbpath', movedBy: /^(?:--config|-f)/ };
    case 'redis-server':
    case 'valkey-server':
      return { path: spec.workingDir || '/data', setting: '--dir', movedBy: /\bdir\s|\.conf\b/ };
    case 'cassandra':
      return {
        path: image.volumes![0]!,
        movedBy: /data_file_directories|storagedir|cassandra.conf/i,
      };
    case 'couchdb':
      return { path: image.volumes![0]!, movedBy: /database_dir/ };
    default:
      return baseName(image.repository).startsWith('clickhouse') && image.volumes
        ? { path: image.volumes[0]!, movedBy: /(?:<|--)path|path:|^CLICKHOUSE_CONFIG=/ }
        : undefined;
  }
}

/** Returns where a server keeps its data, if that is known. */
export function dataOf(command: Command, host: ProgramHost): ServerData | undefined {
  const database = databaseOf(host);
  const server = database ?? dataServerOf(host);
  const path = server && directoryOf(server, command, host);
  if (!path) return undefined;
  const isDefault = path === server.path && host.spec.env['PGDATA'] === host.image.env?.['PGDATA'];
  return { path, isDefault, isDatabase: database !== undefined };
}
