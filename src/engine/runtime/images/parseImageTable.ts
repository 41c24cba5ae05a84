import { baseName } from '../../shell/paths.ts';
import { MS } from '../../sim/time.ts';
import type { Image, Socket } from './Image.ts';
import { parseImageName } from './imageName.ts';

type Base = Pick<Image, 'base' | 'tools'>;

const APPLETS = ['busybox', 'wget', 'nslookup'];

/** The base images that a table can name, with the tools that they include. */
export const BASES = {
  scratch: { base: 'scratch', tools: [] },
  busybox: { base: 'busybox', tools: [...APPLETS, 'httpd'] },
  alpine: { base: 'alpine', tools: APPLETS },
  nettools: {
    base: 'alpine',
    tools: ['bash', 'curl', 'wget', 'nslookup', 'dig', 'nc', 'ping', 'ps'],
  },
  debian: { base: 'debian', tools: ['bash', 'perl'] },
  php: { base: 'debian', tools: ['bash', 'perl', 'curl', 'ps', 'php'] },
  buildpack: { base: 'debian', tools: ['bash', 'perl', 'curl', 'wget', 'ps', 'git', 'python3'] },
  ubuntu: { base: 'ubuntu', tools: ['bash', 'perl', 'ps'] },
  rhel: { base: 'rhel', tools: ['bash', 'curl'] },
} as const satisfies Record<string, Base>;

function words(text: string): readonly string[] {
  return [...text.matchAll(/'([^']*)'|\S+/g)].map((m) => m[1] ?? m[0]);
}

function parseSocket(word: string): Socket {
  const port = Number.parseInt(word);
  if (word.endsWith('t')) return { port, protocol: 'tcp' };
  return word.endsWith('s') ? { port, protocol: 'tls' } : { port };
}

function parsePorts(text: string): Pick<Image, 'sockets'> {
  if (text === '') return {};
  if (text === '*') return { sockets: 'declared' };
  return { sockets: text === '-' ? [] : words(text).map(parseSocket) };
}

function parseOptions(text: string): Partial<Image> {
  const pairs = words(text).map((word) => word.split('=') as [string, string]);
  const { pull, user, dir, needs, as, calls, volumes } = Object.fromEntries(pairs);
  const [uid, name] = user?.split(':').reverse() ?? [];
  return {
    ...(pull && { pullUs: Number(pull) * MS }),
    ...(uid && { user: { uid: Number(uid), ...(name && { name }) } }),
    ...(dir && { workingDir: dir }),
    ...(needs && { needs: needs.split(',') }),
    ...(volumes && { volumes: volumes.split(',') }),
    ...(calls && { callsHosts: true }),
    ...(as && { model: as }),
  };
}

function parseRow(repository: string, row: string): Image {
  const [, size, contents = '', entry = '', command = '', ports = '', tags = '', options = ''] =
    row.split('|');
  const [baseWord, ...extraTools] = words(contents);
  const { base, tools } = BASES[baseWord as keyof typeof BASES];
  const entrypoint = entry === '~' ? ['docker-entrypoint.sh'] : words(entry);
  const cmd = words(command);
  const isWrapper = cmd.length > 0 && /entrypoint|dumb-init|^$/.test(entrypoint[0] ?? '');
  return {
    repository,
    sizeBytes: Math.round(Number(size) * 1_000_000),
    pullUs: Math.round(500 + Number(size) * 7) * MS,
    base,
    tools: [...tools, ...extraTools],
    entrypoint,
    cmd,
    main: baseName((isWrapper ? cmd : entrypoint)[0] ?? ''),
    tags: words(tags),
    ...parsePorts(ports),
    ...parseOptions(options),
  };
}

/**
 * Indexes a table by repository; a row is parsed when it is used. Rows have these columns:
 * `names|MB|base tools…|entry point|command|ports|tags|options`.
 * - names: `name:word` describes the tags that contain the word, and has the key `repository:word`.
 * - entry point: `~` is `docker-entrypoint.sh`.
 * - ports: `80` HTTP, `443s` TLS, `6379t` another protocol, `*` those that the Pod declares, `-` a
 *   daemon without ports; empty for a program that exits.
 * - options: `pull=MS`, `user=[NAME:]UID`, `dir=PATH`, `needs=A,B`, `as=MODEL`, `calls=hosts`,
 *   `volumes=A,B`.
 */
export function parseImageTable(table: string): ReadonlyMap<string, () => Image> {
  const images = new Map<string, () => Image>();
  for (const row of table.split('\n').filter((line) => line !== '')) {
    for (const name of row.slice(0, row.indexOf('|')).split(',')) {
      const { full, repository, tag } = parseImageName(name);
      images.set(tag === 'latest' ? repository : full, () => parseRow(repository, row));
    }
  }
  return images;
}
