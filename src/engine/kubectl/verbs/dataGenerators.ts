import type { CommandLine } from '../cli/CommandLine.ts';
import type { ObjectGenerator } from './generating.ts';
import { keyPairError } from '../../api/certificates/keyPair.ts';
import { configMapKey, envVarName } from '../../api/meta/names.ts';
import { KubectlError, quoted } from '../errors.ts';
import { generatedObject } from './generating.ts';
import { base64Encode } from '../../go/base64.ts';
import type { KubeObject } from '../../api/meta/ObjectMeta.ts';
import { childPath } from '../../shell/paths.ts';
import { decodeFile } from '../manifest/decodeFile.ts';
import { configMapData } from './configMapData.ts';
import { contentHash } from './contentHash.ts';

const SOURCES = {
  'from-literal': { type: 'array' },
  'from-file': { type: 'list' },
  'from-env-file': { type: 'array' },
  'append-hash': { type: 'bool' },
} as const;

/** The keys and values of `--from-literal`, `--from-file` and `--from-env-file`. */
function dataOf(c: CommandLine, what: string, name: string): Readonly<Record<string, string>> {
  const data: Record<string, string> = {};
  const add = (key: string, value: string): void => {
    const mistakes = configMapKey(key);
    if (mistakes.length > 0) {
      throw new KubectlError(
        `${quoted(key)} is not a valid key name for a ${what}: ${mistakes.join(',')}`,
      );
    }
    if (key in data) {
      throw new KubectlError(
        `cannot add key ${quoted(key)}, another key by that name already exists in Data for ${what} ${quoted(name)}`,
      );
    }
    data[key] = value;
  };
  if (c.flags.has('from-env-file') && (c.flags.has('from-file') || c.flags.has('from-literal'))) {
    throw new KubectlError('from-env-file cannot be combined with from-file or from-literal');
  }
  for (const literal of c.flags.list('from-literal')) add(...literalPair(literal));
  for (const source of c.flags.list('from-file').flatMap((path) => filesOf(c, path))) {
    const eq = source.indexOf('=');
    const path = eq < 0 ? source : source.slice(eq + 1);
    add(eq < 0 ? path.split('/').at(-1)! : source.slice(0, eq), fileText(c, path));
  }
  for (const path of c.flags.list('from-env-file')) {
    for (const [key, value] of envFilePairs(c, path)) add(key, value);
  }
  return data;
}

/** A value keeps its quotes and its last spaces; a name alone takes the shell's variable. */
function envFilePairs(c: CommandLine, path: string): readonly (readonly [string, string])[] {
  const lines = decodeFile(path, fileText(c, path)).split(/\r?\n/);
  return lines
    .map((line) => line.trimStart())
    .filter((line) => line !== '' && !line.startsWith('#'))
    .map((line) => {
      const [key = '', ...value] = line.split('=');
      const mistakes = envVarName(key);
      if (mistakes.length > 0)
        throw new KubectlError(`${quoted(key)} is not a valid key name: ${mistakes.join(';')}`);
      return [key, value.length > 0 ? value.join('=') : (c.env.variables?.[key] ?? '')];
    });
}

/** Returns the files of a directory, and any other source as it is. */
function filesOf({ env }: CommandLine, source: string): readonly string[] {
  const inside = env.listFiles?.(source)?.map((name) => childPath(source, name));
  return inside?.filter((path) => !env.listFiles?.(path)) ?? [source];
}

function named(c: CommandLine, kind: string, name: string, content: object): KubeObject {
  const empty = kind === 'Secret' ? { data: {}, type: '' } : { data: {} };
  const suffix = c.flags.bool('append-hash')
    ? `-${contentHash({ ...empty, ...content, kind, name })}`
    : '';
  return generatedObject('v1', kind, { name: name + suffix }, content);
}

function literalPair(literal: string): [string, string] {
  const eq = literal.indexOf('=');
  if (eq <= 0) {
    throw new KubectlError(`invalid literal source ${literal}, expected key=value`);
  }
  return [literal.slice(0, eq), literal.slice(eq + 1)];
}

function fileText(c: CommandLine, path: string): string {
  const text = path === '/dev/stdin' || path === '-' ? c.env.stdin : c.env.readFile?.(path);
  if (text === undefined) {
    throw new KubectlError(`error reading ${path}: no such file or directory`);
  }
  return text;
}

/** Models: kubectl pkg/cmd/create/create_configmap.go */
export const CREATE_CONFIG_MAP: ObjectGenerator = {
  flags: SOURCES,
  failure: 'failed to create configmap:',
  make: (c, name) => {
    return named(c, 'ConfigMap', name, configMapData(dataOf(c, 'ConfigMap', name)));
  },
};

function encoded(data: Readonly<Record<string, string>>): object {
  const entries = Object.entries(data).map(([k, v]) => [k, base64Encode(v)]);
  return entries.length > 0 ? { data: Object.fromEntries(entries) } : {};
}

/** Models: kubectl pkg/cmd/create/create_secret.go */
export const CREATE_SECRET_GENERIC: ObjectGenerator = {
  flags: { ...SOURCES, type: { type: 'string' } },
  failure: 'failed to create secret',
  make: (c, name) => {
    const type = c.flags.text('type');
    const data = encoded(dataOf(c, 'Secret', name));
    return named(c, 'Secret', name, { ...data, ...(type === '' ? {} : { type }) });
  },
};

/** Models: kubectl pkg/cmd/create/create_secret_docker.go */
export const CREATE_SECRET_DOCKER: ObjectGenerator = {
  flags: {
    'append-hash': SOURCES['append-hash'],
    'from-file': SOURCES['from-file'],
    'docker-username': { type: 'string' },
    'docker-password': { type: 'string' },
    'docker-email': { type: 'string' },
    'docker-server': { type: 'string', initial: 'https://index.docker.io/v1/' },
  },
  failure: 'failed to create secret',
  make: (c, name) => {
    const secret = (config: string) =>
      named(c, 'Secret', name, {
        ...encoded({ '.dockerconfigjson': config }),
        type: 'kubernetes.io/dockerconfigjson',
      });
    if (c.flags.has('from-file'))
      return secret(fileText(c, c.flags.text('from-file').replace(/^.*=/, '')));
    const [username, password, email] = ['username', 'password', 'email'].map((f) =>
      c.flags.text(`docker-${f}`),
    );
    const missing = ['docker-username', 'docker-password'].filter((f) => !c.flags.has(f));
    if (missing.length > 0) {
      throw new KubectlError(
        `either --from-file or the combination of --docker-username, --docker-password and --docker-server is required`,
      );
    }
    const auth = base64Encode(`${username!}:${password!}`);
    const own = { username, password, ...(email === '' ? {} : { email }), auth };
    return secret(JSON.stringify({ auths: { [c.flags.text('docker-server')]: own } }));
  },
};

/** Models: kubectl pkg/cmd/create/create_secret_tls.go */
export const CREATE_SECRET_TLS: ObjectGenerator = {
  flags: {
    cert: { type: 'string' },
    key: { type: 'string' },
    'append-hash': SOURCES['append-hash'],
  },
  failure: 'failed to create secret',
  make: (c, name) => {
    if (c.flags.text('cert') === '' || c.flags.text('key') === '') {
      throw new KubectlError('key and cert must be specified');
    }
    const [certificate = '', key = ''] = ['cert', 'key'].map((flag) => {
      const path = c.flags.text(flag);
      const text = path === '/dev/stdin' ? c.env.stdin : c.env.readFile?.(path);
      if (text !== undefined) return text;
      throw new KubectlError(`Cannot read file ${path}, open ${path}: no such file or directory`);
    });
    const error = keyPairError(certificate, key);
    if (error) throw new KubectlError(error);
    const data = encoded({ 'tls.crt': certificate, 'tls.key': key });
    return named(c, 'Secret', name, { ...data, type: 'kubernetes.io/tls' });
  },
};
