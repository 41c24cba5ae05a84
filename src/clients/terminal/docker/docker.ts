import { TO_CONVERT } from '../../kubectl/manifest/isCompose.ts';
import { NotModelled } from '../../../engine/shell/ToolError.ts';
import { ARCHIVE_VERBS, loadIntoNodes } from './archives.ts';
import { build } from './build.ts';
import { CONTAINER_VERBS, prune } from './containers.ts';
import type { DockerRun, DockerVerb } from './DockerRun.ts';
import { report } from './DockerRun.ts';
import { IMAGE_VERBS } from './images.ts';
import { inspect } from './inspect.ts';
import { login, logout } from './login.ts';
import { listNetworks } from './networks.ts';
import { push } from './push.ts';
import { RUNNING_VERBS } from './running.ts';

const HELP = `docker and podman share one simulated engine on the first control-plane node.

Images:      build, images, pull, tag, push, rmi, history, inspect, save, load, image prune
Containers:  run, create, start, stop, restart, kill, rm, ps, logs, exec, attach, wait,
             port, cp, commit, export, container prune, network ls
Registries:  login, logout. Docker Hub, ghcr.io and all other registries are simulated.
             "docker run -d -p 5000:5000 registry:3" starts localhost:5000

A port of "run -p" answers curl at localhost. "minikube image load NAME" gives an image to the nodes.
RUN runs shell commands. Steps that install or compile are assumed to succeed, and a stand-in replaces your code.
`;

/** A key lists the names of one verb. */
const TABLE: Readonly<Record<string, DockerVerb>> = {
  ...ARCHIVE_VERBS,
  ...CONTAINER_VERBS,
  ...IMAGE_VERBS,
  ...RUNNING_VERBS,
  'build, image build, buildx build': build,
  inspect: inspect('container', 'image'),
  'image inspect': inspect('image'),
  'container inspect': inspect('container'),
  'image prune': prune('images'),
  'container prune': prune('containers'),
  'system prune': prune('containers', 'images'),
  'network ls, network list': listNetworks,
  'nodes load': loadIntoNodes,
  'push, image push': push,
  login,
  logout,
  'help, -h, --help': async ({ out }) => out(HELP),
  'version, -v, --version': async ({ out, isPodman }) =>
    out(`${isPodman ? 'podman' : 'Docker'} version: simulated by Kubarium\n`),
};

const VERBS = new Map(
  Object.entries(TABLE).flatMap(([names, verb]) => names.split(', ').map((name) => [name, verb])),
);

/** Runs `docker` or `podman` and returns the exit code. Their texts are model-written. */
export async function docker(run: DockerRun): Promise<number> {
  const [first = 'help', second = ''] = run.args[1] === '--help' ? [] : run.args;
  const nested =
    VERBS.get(`${first} ${second}`) ?? (first === 'container' ? VERBS.get(second) : undefined);
  const verb = nested ?? VERBS.get(first);
  try {
    if (first === 'compose') throw new NotModelled(`Compose; ${TO_CONVERT}`);
    if (!verb)
      throw new NotModelled(`the command "${`${first} ${second}`.trim()}"; see "docker help"`);
    return (
      (await verb({ ...run, changes: { count: 0 }, args: run.args.slice(nested ? 2 : 1) })) ?? 0
    );
  } catch (error) {
    return report(run, error);
  }
}
