import { releaseImages } from '../../../../engine/bootstrap/manifests.ts';
import { NotModelled } from '../../../../engine/shell/ToolError.ts';
import { SECOND } from '../../../../engine/sim/time.ts';
import { minorOf, releasesOf } from '../releases.ts';
import type { Command } from './Command.ts';
import type { CommandLine } from './CommandLine.ts';
import { resolveVersion } from './configuration.ts';
import { fail } from './KubeadmError.ts';
import type { KubeadmRun } from './KubeadmRun.ts';
import type { Finding } from './preflight.ts';
import { COMPONENTS, judge, runtimeError } from './preflight.ts';

/** The time that the images of a release take to arrive. */
const PULL_US = 2 * SECOND;

/** Returns the images of a release, in kubeadm's order. */
function imagesOf(version: string): readonly string[] {
  const { proxy, coredns, pause, etcd } = releaseImages(version);
  const own = COMPONENTS.slice(0, 3).map((name) => `registry.k8s.io/${name}:${version}`);
  return [...own, proxy, coredns, pause, etcd];
}

/** Pulls the images of a release, and returns the failures. */
async function pull(run: KubeadmRun, version: string): Promise<readonly Finding[]> {
  const releases = releasesOf(minorOf(version));
  if (releases.length === 0) throw new NotModelled('releases other than 1.35 and 1.36');
  const runtime = runtimeError(run);
  if (runtime) fail(runtime);
  await run.node.transport.sleep(PULL_US, run.node.signal);
  if (releases.includes(version)) return [];
  return imagesOf(version)
    .slice(0, 4)
    .map((image) => ({
      name: 'ImagePull',
      text: `failed to pull image ${image}: rpc error: code = NotFound desc = failed to pull and unpack image "${image}": failed to resolve reference "${image}": ${image}: not found`,
    }));
}

/** The end of the preflight checks of a control-plane node. */
export async function pullImages(
  run: KubeadmRun,
  tag: string,
  version: string,
  ignored: readonly string[],
): Promise<void> {
  run.say(
    tag,
    'Pulling images required for setting up a Kubernetes cluster',
    'This might take a minute or two, depending on the speed of your internet connection',
    "You can also perform this action beforehand using 'kubeadm config images pull'",
  );
  judge(run, await pull(run, version), ignored);
}

const versionOf = (run: KubeadmRun, line: CommandLine): string =>
  resolveVersion(run, line.text('kubernetes-version') ?? 'stable-1');

const FLAGS = {
  modelled: 'kubernetes-version',
  others: 'config cri-socket feature-gates image-repository kubeconfig output',
};

/** The commands below `kubeadm config images`. */
export const IMAGE_COMMANDS: Readonly<Record<string, Command>> = {
  'config images list': {
    ...FLAGS,
    run: (run, line) => run.node.out(`${imagesOf(versionOf(run, line)).join('\n')}\n`),
  },
  'config images pull': {
    ...FLAGS,
    async run(run, line) {
      const version = versionOf(run, line);
      const [failure] = await pull(run, version);
      if (failure) fail(failure.text);
      run.say('config/images', ...imagesOf(version).map((image) => `Pulled ${image}`));
    },
  },
};
