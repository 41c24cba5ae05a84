import { base64Encode } from '../../../engine/go/base64.ts';
import { dirName } from '../../../engine/shell/paths.ts';
import { ToolError } from '../../../engine/shell/ToolError.ts';
import { parseOptions } from '../../../engine/shell/tools/options.ts';
import type { DockerRun, DockerVerb } from './DockerRun.ts';

interface AuthFile {
  readonly auths?: Readonly<Record<string, unknown>>;
}

function pathOf({ isPodman, variables = {} }: DockerRun): string {
  return isPodman
    ? `${variables['XDG_RUNTIME_DIR'] ?? '/run'}/containers/auth.json`
    : `${variables['HOME'] ?? ''}/.docker/config.json`;
}

function keyOf({ isPodman }: DockerRun, server = 'docker.io'): string {
  const host = server
    .replace(/^https?:\/\//, '')
    .split('/')[0]!
    .replace(/^index\.docker/, 'docker');
  return host === 'docker.io' && !isPodman ? 'https://index.docker.io/v1/' : host;
}

function read(run: DockerRun): AuthFile {
  try {
    return { ...(JSON.parse(run.files.find(pathOf(run))?.text || '{}') as AuthFile) };
  } catch {
    throw new ToolError(`${pathOf(run)} is not valid JSON`);
  }
}

/** Sets the entry of a registry; undefined removes it. */
function store(run: DockerRun, key: string, entry: object | undefined): void {
  const old = read(run);
  run.files.makeDirectories(dirName(pathOf(run)));
  run.files.write(
    pathOf(run),
    `${JSON.stringify({ ...old, auths: { ...old.auths, [key]: entry } }, null, '\t')}\n`,
  );
}

/** Returns the registry in an image's name, if it has one. */
export function registryOf(image: string): string | undefined {
  return /^(localhost|[^/]*[.:][^/]*)\//.exec(image)?.[1];
}

/** Returns whether `login` has stored credentials for an image's registry. */
export function isLoggedIn(run: DockerRun, image: string): boolean {
  return read(run).auths?.[keyOf(run, registryOf(image))] !== undefined;
}

/** `login` writes the file from which pull secrets are made. No registry checks the password. */
export const login: DockerVerb = async (run) => {
  const o = parseOptions(run.args, 'u|username= p|password= password-stdin');
  run.err(
    'not modelled: registry authentication. Any password works here, so do not enter a real one.\n',
  );
  const user = o.value('u') ?? (await run.ask?.('Username: ', run.signal));
  const password = o.has('password-stdin')
    ? run.stdin.trimEnd()
    : (o.value('p') ?? (await run.ask?.('Password: ', run.signal)));
  if (!user || !password) throw new ToolError('username and password are required');
  store(run, keyOf(run, o.operands[0]), { auth: base64Encode(`${user}:${password}`) });
  run.out(`Credentials stored in ${pathOf(run)}\nLogin Succeeded${run.isPodman ? '!' : ''}\n`);
};

/** `logout`. */
export const logout: DockerVerb = async (run) => {
  const key = keyOf(run, parseOptions(run.args, '').operands[0]);
  store(run, key, undefined);
  run.out(`Removing login credentials for ${key}\n`);
};
