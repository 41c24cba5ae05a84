import type { Pod } from '../../api/core/pod/fields.ts';
import { ACCESS } from '../../shell/Files.ts';
import { absolutePath, dirName, isWithin } from '../../shell/paths.ts';
import { DOCKER_UID } from '../docker/DockerState.ts';
import { userOf } from '../environmentIn.ts';
import { parseImageName } from '../images/imageName.ts';
import { isPlayed } from '../isPlayed.ts';
import { failure, filesOf, flagOf } from './common.ts';
import { mountAt } from './mountAt.ts';
import { settingsOf } from './plainServer.ts';
import type { Command, ProgramHost, Start } from './Program.ts';

/** Where a server that does not run as root keeps its data. */
interface DataDirectory {
  /** The end of its repository. */
  readonly image: RegExp;
  /** Without one, only `setting` names the directory. */
  readonly path?: string;
  /** The variable, or the option with its dashes, that replaces the path. */
  readonly setting?: string;
  /** Another setting that may move the data or turn it off, and that is not read. */
  readonly movedBy?: RegExp;
  /** Whether it needs the directory, given its options, variables and files as lines. */
  readonly isNeeded?: (settings: string) => boolean;
  /** It starts without writing, if the directory exists. */
  readonly onlyCreates?: true;
  /** It stays up without the directory, and its requests fail. */
  readonly staysUp?: true;
  /** Tags of releases that may start as root, or have another layout. */
  readonly oldTags?: RegExp;
  /** Its message, with `%` for the directory and `#` for the system's error. */
  readonly error?: string;
  readonly exit?: number;
}

const MKDIR = "mkdir: cannot create directory '%': #";
const CONFLUENT = 'Command [/usr/local/bin/dub path % writable] FAILED !';
const ELASTIC_PATH = /path[._](?:data|home)|TAKE_FILE_OWNERSHIP|^\s*path:/im;

/**
 * Each row follows the sources above it, at one revision; no image was run. "Logs" are failures that
 * users published, and the messages are shortened. `oldTags` and `movedBy` only skip the check, so they
 * are generous. Where a source names no release, the limit in `oldTags` is an estimate.
 *
 * Percona has MySQL's checks in `databaseChecks.ts`. Optional storage (Pushgateway, Dex, the
 * OpenTelemetry Collector) and caches (Varnish, Flux) are not checked.
 */
const DATA_DIRECTORIES: readonly DataDirectory[] = [
  // jenkinsci/docker: `jenkins.sh`
  {
    image: /jenkins\/jenkins$/,
    path: '/var/jenkins_home',
    setting: 'JENKINS_HOME',
    error:
      "touch: cannot touch '%/copy_reference_file.log': #\nCan not write to %/copy_reference_file.log. Wrong volume permissions?",
  },
  // `packaging/docker/run.sh`, which also names 5.1
  {
    image: /grafana\/grafana(?:-\w+)?$/,
    oldTags: /^(?:[2-4]|5\.0)\b/,
    path: '/var/lib/grafana',
    setting: 'GF_PATHS_DATA',
    movedBy: /^GF_PATHS_PLUGINS=(?!\/var\/lib\/grafana)/,
    error: "GF_PATHS_DATA='%' is not writable.\nmkdir: can't create directory '%/plugins': #",
  },
  // `Dockerfile`, the migration guide for 2.0, logs
  {
    image: /\/prometheus$/,
    oldTags: /^v1\b/,
    path: '/prometheus',
    setting: '--storage.tsdb.path',
    movedBy: /^--.*agent/,
    error:
      'Error opening query log file %/queries.active: #\npanic: Unable to create mmap-ed active query log',
    exit: 2,
  },
  // `Dockerfile`, `main.go`
  { image: /\/alertmanager$/, setting: '--storage.path', onlyCreates: true },
  // Thanos' pull request 6107 and issue 8845
  {
    image: /\/thanos$/,
    oldTags: /^v0\.(?:[12]?\d|3[01])\b|^ma(?:in|ster)-/,
    setting: '--data-dir',
    onlyCreates: true,
  },
  // `cmd/loki/Dockerfile` and `loki-docker-config.yaml`, the upgrade guide for 1.5, logs
  {
    image: /\/loki$/,
    oldTags: /^v?(?:0|1\.[0-4])\b|^master/,
    path: '/loki',
    movedBy: /path.prefix(?!: \/loki\s)|^-+config/,
  },
  // The default of `storage.trace.wal.path`, the upgrade guide for 2.5, Tempo's issue 3601
  {
    image: /\/tempo$/,
    oldTags: /^(?:[01]|2\.[0-4])\b|^main-/,
    path: '/var/tempo',
    isNeeded: (settings) =>
      /path[:= ]+\/var\/tempo\//.test(settings) && !/\btarget\b/.test(settings),
  },
  // The deployment guide, jaeger-operator's issue 2400 (1.52)
  {
    image: /jaegertracing\/all-in-one$/,
    oldTags: /^1\.(?:[1-4]?\d|5[01])\b/,
    setting: 'BADGER_DIRECTORY_KEY',
    isNeeded: (settings) =>
      settings.includes('SPAN_STORAGE_TYPE=badger') && /badger.ephemeral=false/i.test(settings),
  },
  // `docker-entrypoint.sh`
  {
    image: /\/elasticsearch$/,
    oldTags: /^[1-5]\b/,
    path: '/usr/share/elasticsearch/data',
    setting: 'path.data',
    movedBy: ELASTIC_PATH,
    error: 'java.nio.file.AccessDeniedException: %/nodes',
  },
  // `opensearch-docker-entrypoint.sh`, logs
  {
    image: /\/opensearch$/,
    path: '/usr/share/opensearch/data',
    setting: 'path.data',
    movedBy: ELASTIC_PATH,
    error: 'java.nio.file.AccessDeniedException: %/nodes',
  },
  // `kibana-docker`, `resolve_uuid.ts`
  {
    image: /\/kibana$/,
    oldTags: /^(?:[4-6]|7\.[0-5])\b/,
    path: '/usr/share/kibana/data',
    setting: 'PATH_DATA',
    movedBy: /path\.data|^\s*path:|server.uuid/im,
  },
  // The validation of writable directories in its settings, logs
  {
    image: /\/logstash$/,
    oldTags: /^[1-5]\b/,
    path: '/usr/share/logstash/data',
    setting: '--path.data',
    movedBy: ELASTIC_PATH,
  },
  // Logs only
  {
    image: /\/filebeat$/,
    oldTags: /^5\b/,
    path: '/usr/share/filebeat/data',
    setting: '--path.data',
    movedBy: ELASTIC_PATH,
  },
  // `init-var-solr`
  {
    image: /\/solr$/,
    oldTags: /^[5-7]\b/,
    path: '/var/solr/data',
    movedBy: /NO_INIT_VAR_SOLR|SOLR_(?:DATA_)?HOME/,
    onlyCreates: true,
  },
  // The `Dockerfile` of 9.9, logs, published uses of the variable
  {
    image: /\/sonarqube$/,
    oldTags: /^(?:[4-8]|9\.[0-8])\b/,
    path: '/opt/sonarqube/data',
    setting: 'SONAR_PATH_DATA',
    movedBy: ELASTIC_PATH,
  },
  // The `Dockerfile` of 3.41, logs
  {
    image: /\/nexus3$/,
    oldTags: /^3\.(?:[1-3]?\d|40)\b/,
    path: '/nexus-data',
    movedBy: /karaf\.data/,
  },
  // Keycloak's issue 30249, logs
  {
    image: /\/keycloak$/,
    oldTags: /^(?:\d|1[0-6])\b|legacy/,
    path: '/opt/keycloak/data/h2',
    movedBy: /^KC_DB|^(?:--)?db\b/m,
  },
  // `docker/jvm/launch`
  { image: /apache\/kafka$/, setting: 'KAFKA_LOG_DIRS' },
  // The `ensure` script, kafka-images' issues 77 and 147 (6.0). `KAFKA_DATA_DIRS` only changes
  // which path the script tests.
  {
    image: /\/cp-kafka$/,
    oldTags: /^[3-5]\b/,
    path: '/var/lib/kafka/data',
    setting: 'KAFKA_LOG_DIRS',
    movedBy: /^KAFKA_(?:DATA_DIRS|LOG_DIR)=/,
    error: CONFLUENT,
  },
  // The `ensure` script, and the issues of the row above
  {
    image: /\/cp-zookeeper$/,
    oldTags: /^[3-5]\b/,
    path: '/var/lib/zookeeper/data',
    error: CONFLUENT,
  },
  // The `Dockerfile` of 5.0, `bin/emqx`, logs
  { image: /\/emqx$/, oldTags: /^4\b/, path: '/opt/emqx/data', movedBy: /data_dir/i },
  // `data_directory.py`. The path and the reaction are unverified, so it never exits.
  {
    image: /\/pgadmin4$/,
    path: '/var/lib/pgadmin',
    movedBy: /DATA_DIR|SESSION_DB_PATH/,
    staysUp: true,
  },
  // `odoo.conf`. The reaction is unverified, so it never exits.
  {
    image: /\/odoo$/,
    path: '/var/lib/odoo',
    movedBy: /data.dir(?! = \/var\/lib\/odoo\s)|^-D/,
    staysUp: true,
  },
  // The `Dockerfile` of 1.4, the image's README, `out_file.rb`
  {
    image: /\/fluentd$/,
    oldTags: /^v?(?:0|1\.[0-3])\b|^(?:latest|stable|debian|onbuild)/,
    path: '/fluentd/log',
    movedBy: /<match|<source|@include|^FLUENTD_|^(?:-c|--config)/,
    error: 'config error: out_file: `%` is not writable',
  },
  // Microsoft's guide to its containers (2019)
  {
    image: /mssql\/server$/,
    oldTags: /^2017/,
    path: '/var/opt/mssql/data',
    movedBy: /MSSQL_DATA_DIR|MSSQL_MASTER|filelocation/,
  },
  // `getN8nFolder`, the migration guide for 1.0
  {
    image: /\/n8n$/,
    oldTags: /^0\b/,
    path: '/home/node/.n8n',
    movedBy: /^N8N_USER_FOLDER=(?!\/home\/node$)|^HOME=\/(?!home\/node$|$)/,
  },
  // `CreateMaildir`, published uses of the variables
  {
    image: /\/mailhog$/,
    setting: 'MH_MAILDIR_PATH',
    isNeeded: (settings) => settings.includes('MH_STORAGE=maildir'),
    onlyCreates: true,
  },
  // `main.go`
  {
    image: /\/git-sync$/,
    setting: '--root',
    isNeeded: (settings) => !/max.(?:sync.)?failures/i.test(settings),
  },
  // Bitnami's rows follow the scripts that set their variables. This one also follows its README.
  {
    image: /bitnami\w*\/postgresql$/,
    oldTags: /^(?:9|10)\b/,
    path: '/bitnami/postgresql/data',
    setting: 'POSTGRESQL_DATA_DIR',
    movedBy: /_VOLUME_DIR=|^PGDATA=/,
    error: MKDIR,
  },
  {
    image: /bitnami\w*\/mysql$/,
    oldTags: /^5\b/,
    path: '/bitnami/mysql/data',
    movedBy: /datadir/,
    error: MKDIR,
  },
  {
    image: /bitnami\w*\/mongodb$/,
    oldTags: /^3\b/,
    path: '/bitnami/mongodb/data',
    movedBy: /dbpath|^MONGODB_(?:DATA|VOLUME)_DIR=/i,
    error: MKDIR,
  },
  // `setup.sh`
  {
    image: /bitnami\w*\/kafka$/,
    oldTags: /^[01]\b/,
    path: '/bitnami/kafka/data',
    setting: 'KAFKA_CFG_LOG_DIRS',
    movedBy: /logs?[._]dir/i,
    error: MKDIR,
  },
  // Logs
  {
    image: /bitnami\w*\/redis$/,
    oldTags: /^[2-4]\b/,
    path: '/bitnami/redis/data',
    setting: 'REDIS_DATA_DIR',
    movedBy: /(?:^|--)dir /m,
    isNeeded: (settings) => !/AOF_ENABLED=no|appendonly/.test(settings),
    error: "Can't open the append-only file: #",
  },
];

/** Returns the row for a container's image. */
export function dataServerOf({ image, spec }: ProgramHost): DataDirectory | undefined {
  const server = image.user && DATA_DIRECTORIES.find((row) => row.image.test(image.repository));
  if (!server?.oldTags) return server;
  const { tag } = parseImageName(spec.image);
  // A digest alone may be any release.
  return tag === '' || server.oldTags.test(tag) ? undefined : server;
}

/** Returns a server's data directory; undefined if it needs none, or a setting that is not read may have moved it. */
export function directoryOf(
  { path, setting = '', movedBy, isNeeded }: Omit<DataDirectory, 'image'>,
  command: Command,
  host: ProgramHost,
): string | undefined {
  if (isNeeded?.(settingsOf(command, host).join('\n')) === false) return undefined;
  const given = setting.startsWith('--')
    ? flagOf(command.argv, setting.slice(2))
    : command.env[setting];
  if (given) return given.startsWith('/') ? absolutePath('/', given.split(',')[0]!) : undefined;
  const hasUnreadConfig = host.spec.mounts?.some(
    (mount) => !mount.files && /\/(?:etc|conf|config)\b/.test(mount.path),
  );
  if (movedBy && hasUnreadConfig) return undefined;
  return settingsOf(command, host).some((text) => movedBy?.test(text)) ? undefined : path;
}

/** Returns why the container's user cannot create a directory or files in it. It writes nothing. */
function accessError(host: ProgramHost, directory: string): string | undefined {
  const user = userOf(host.spec);
  // An image with a numeric user usually runs in the group 0, which the catalogue does not record.
  const groups = host.image.user?.name ? user.groups : [...user.groups, 0];
  const files = filesOf({ ...host, spec: { ...host.spec, user: { ...user, groups } } });
  if (files.mountOf(directory)?.readOnly) return 'Read-only file system';
  let path = directory;
  while (!files.find(path)) path = dirName(path);
  return files.allows(files.stat(path), ACCESS.write) ? undefined : 'Permission denied';
}

/** Returns whether the real program of an init container may change the owner or the files of a volume. */
export function mayBePrepared({ objects, podKey }: ProgramHost, volume: string): boolean {
  const pod = (objects?.().get(`Pod/${podKey}`) as Pod | undefined) ?? {};
  return (pod.spec?.initContainers ?? []).some(
    (init) => init.volumeMounts?.some(({ name }) => name === volume) && isPlayed(init, pod),
  );
}

/** Returns the failure of a server that cannot write to the volume at its data directory. One that stays up only gets a note. */
export function dataDirectoryFailure(command: Command, host: ProgramHost): Start | undefined {
  const { spec } = host;
  // Docker copies the image's owner to a new volume.
  if (spec.podUid.startsWith(DOCKER_UID)) return undefined;
  const server = dataServerOf(host);
  const path = server && directoryOf(server, command, host);
  const mount = path && mountAt(host, path);
  if (!mount || (server.onlyCreates && filesOf(host).find(path))) return undefined;
  // A writable volume further down may hold all that it writes.
  if (
    spec.mounts!.some((inner) => inner !== mount && !inner.readOnly && isWithin(inner.path, path))
  )
    return undefined;
  const error = accessError(host, path);
  if (!error || (!mount.readOnly && mayBePrepared(host, mount.volume))) return undefined;
  if (server.staysUp)
    return {
      notModelled: 'the failing requests of a server that cannot write to its data directory',
    };
  const { error: message = 'Cannot write to the data directory %: #', exit } = server;
  const line = message.replace(/[%#]/g, (sign) => (sign === '%' ? path : error));
  return failure(line, { is: 'fileFailed', path, error }, exit);
}
