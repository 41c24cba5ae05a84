import type { PushResult } from '../../../engine/api/DockerCall.ts';
import { parseOptions } from '../../../engine/shell/tools/options.ts';
import type { DockerRun, DockerVerb } from './DockerRun.ts';
import { call, counted, DaemonError, report } from './DockerRun.ts';
import { shownName } from './format.ts';
import { isLoggedIn, registryOf } from './login.ts';

function hintFor({ isPodman }: DockerRun, ref: string, message: string): string {
  const tool = isPodman ? 'podman' : 'docker';
  const host = registryOf(ref) ?? 'docker.io';
  const port = /:(\d+)$/.exec(host)?.[1];
  if (message.startsWith('unauthorized'))
    return `hint: this repository is private. Run "${tool} login ${host}" first (any password works)\n`;
  if (message.startsWith('dial') && port)
    return `hint: to start a local registry, run "${tool} run -d -p ${port}:5000 registry:3"\n`;
  if (!/^(?:denied|dial)/.test(message)) return '';
  const own = `${isPodman ? 'docker.io/' : ''}me/${ref.split('/').at(-1)}`;
  return `hint: the name needs your account, and any account works here: ${tool} tag ${ref} ${own}\nhint: to copy the image to the nodes instead, run "minikube image load ${ref}"\n`;
}

function notesOn({ registry, access }: PushResult, hasCredentials: boolean): string {
  if (access === 'local')
    return `note: real nodes could not pull from ${registry}, because that address leads each node to itself. They need a registry that they can reach, or a mirror in containerd's settings\n`;
  const notes = [
    `${registry} is simulated. Nothing left your browser or your computer`,
    !hasCredentials && 'a real registry would require you to log in first',
    access === 'private' &&
      `this repository is private, so Pods need a Secret for ${registry} in imagePullSecrets`,
    access === 'public' &&
      /^(?:ghcr|quay)\.io$/.test(registry) &&
      `on the real ${registry}, a new repository is private until you make it public`,
  ];
  return notes.map((note) => (note ? `note: ${note}\n` : '')).join('');
}

async function pushName(run: DockerRun, ref: string, isQuiet: boolean): Promise<number> {
  const hasCredentials = isLoggedIn(run, ref);
  try {
    const pushed = await call(run, 'push', { ref, hasCredentials });
    const { repository, tag, digest } = pushed;
    if (run.isPodman) run.out(isQuiet ? '' : 'Writing manifest to image destination\n');
    else if (isQuiet) run.out(`${repository}:${tag}\n`);
    else run.out(`The push refers to repository [${repository}]\n${tag}: digest: ${digest}\n`);
    run.err(notesOn(pushed, hasCredentials));
    return 0;
  } catch (error) {
    const code = report(run, error);
    if (error instanceof DaemonError) run.err(hintFor(run, ref, error.message));
    return code;
  }
}

/** Pushes images up to the first failure, and returns the exit code. */
export async function pushNames(
  run: DockerRun,
  names: readonly string[],
  isQuiet = false,
): Promise<number> {
  let exitCode = 0;
  for (const name of names) exitCode ||= await pushName(run, name, isQuiet);
  return exitCode;
}

async function namesIn(run: DockerRun, repository: string): Promise<readonly string[]> {
  return (await call(run, 'images', {}))
    .flatMap(({ tags }) => tags)
    .filter((name) => [name, shownName(run, name)].some((n) => n.startsWith(`${repository}:`)));
}

/** `push`. */
export const push: DockerVerb = async (run) => {
  const o = parseOptions(run.args, 'a|all-tags q|quiet tls-verify?');
  const [ref = ''] = counted(o.operands, 1);
  const names = o.has('a') ? await namesIn(run, ref) : [];
  return pushNames(run, names.length > 0 ? names : [ref], o.has('q'));
};
