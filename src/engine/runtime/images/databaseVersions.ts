import type { Image } from './Image.ts';
import { NEWEST } from './imageEnv.ts';
import { parseImageName } from './imageName.ts';

/** The volume of PostgreSQL's image from version 18 on. */
export const POSTGRES_HOME = '/var/lib/postgresql';

/** The volume and data directory of PostgreSQL's image up to version 17. */
export const OLD_POSTGRES_DATA = `${POSTGRES_HOME}/data`;

/** Tags that follow new releases. Others without a version, such as `bullseye`, have stopped at an old one. */
const MOVING_TAG = /^(?:latest|lts|alpine|bookworm|trixie|noble)$/;

const NEWEST_RELEASES = new Map<string, string>([
  ['docker.io/library/postgres', NEWEST.postgres],
  ['docker.io/library/mariadb', NEWEST.mariadb],
  ['docker.io/library/mongo', NEWEST.mongo],
]);

/** Programs that only some major versions have: the first with them, and the first without. */
const VERSIONED_TOOLS: readonly (readonly [
  main: string,
  tools: RegExp,
  from: number,
  until: number,
])[] = [
  ['mariadbd', /^mysql/, 0, 11],
  ['mongod', /^mongo$/, 0, 6],
  ['mongod', /^mongosh$/, 5, Infinity],
];

/** Returns the major version of a database's image; undefined where it would be a guess. */
export function majorVersion({ repository }: Image, name: string): number | undefined {
  const { tag, digest } = parseImageName(name);
  const newest =
    digest === '' && MOVING_TAG.test(tag) ? NEWEST_RELEASES.get(repository) : undefined;
  // An extension's own version comes first, as in `0.8.1-pg18`.
  const major = /^(?:.*\bpg)?(\d+)/.exec(newest ?? tag)?.[1];
  return major === undefined ? undefined : Number(major);
}

/** Models: the Dockerfiles of docker-library/postgres, 14 to 18, and its issues 696 and 1163 */
function withVolumes(image: Image, major = Infinity): Image {
  // For an unknown version, the outer path is safe: it covers neither of the usual mounts.
  if (image.main === 'postgres')
    return { ...image, volumes: [major < 18 ? OLD_POSTGRES_DATA : POSTGRES_HOME] };
  // The Dockerfiles of redis/docker-library-redis, 6.2 to 7.4. Later ones are unverified, and Valkey
  // has removed its volume (valkey-container's pull request 84).
  const isOldRedis = image.repository === 'docker.io/library/redis' && major < 8;
  return isOldRedis ? { ...image, volumes: ['/data'] } : image;
}

/** Applies what the version of a database changes: its programs, volumes and data directory. */
export function withDatabaseVersion(row: Image, name: string): Image {
  const major = majorVersion(row, name);
  const image = withVolumes(row, major);
  if (major === undefined) return image;
  if (image.main === 'postgres' && major >= 18)
    return { ...image, env: { ...image.env, PGDATA: `${POSTGRES_HOME}/${major}/docker` } };
  const absent = VERSIONED_TOOLS.filter(
    ([main, , from, until]) => main === image.main && (major < from || major >= until),
  );
  return {
    ...image,
    tools: image.tools.filter((tool) => !absent.some(([, tools]) => tools.test(tool))),
  };
}

/** Returns whether PostgreSQL keeps its data in the directory that its image names after the version. */
export function usesVersionedData({ main, env }: Image, directory = env?.['PGDATA']): boolean {
  return (
    main === 'postgres' && directory === env?.['PGDATA'] && directory?.endsWith('/docker') === true
  );
}
