import { ROOT_KUBECONFIG } from '../../engine/api/kubeconfig/administrator.ts';
import { API_PORT } from '../../engine/api/kubeconfig/clusterEndpoint.ts';
import type { ServerMachine } from '../../engine/api/kubeconfig/reachServer.ts';
import type { Env } from '../kubectl/cli/Command.ts';
import { firstNode } from './node/firstNode.ts';
import { KUBEADM_NAMES, kubeconfigPaths, ownKubeconfig } from './OwnKubeconfig.ts';
import type { Workstation } from './Workstation.ts';

const OF_KUBEADM = /\/etc\/kubernetes\/[\w-]+\.conf/g;

/** A command line with one of these words can name another profile. */
const CHOOSES = /^(?:config$|--(?:kube-)?context|--cluster(?:=|$))/;

/** The contexts of the local clusters that courses are written for. */
const USUAL_CONTEXTS = ['minikube', 'docker-desktop'];

const CONTEXT_FLAG = /^(?:use(?:-context)?|--(?:kube-)?context)$/;

async function findMachine(w: Workstation, host: string): Promise<ServerMachine | undefined> {
  const node = /^(?:localhost$|127\.)/.test(host) ? w.node?.name : host;
  if (node === undefined) return { name: host, ip: '127.0.0.1' };
  const machine = await w.order?.({ ask: 'machine', node });
  if (!machine?.reachable) return undefined;
  const { name, ip, running } = machine;
  return { name, ip, apiPort: running.includes('kube-apiserver') ? API_PORT : undefined };
}

/** Outside of `ssh`, kubeadm's kubeconfigs are those of the first node, as courses assume. */
async function reader(w: Workstation, args: readonly string[], env: Env): Promise<Env['readFile']> {
  const named: readonly string[] | null =
    `${env.variables?.['KUBECONFIG']} ${args.join(' ')}`.match(OF_KUBEADM);
  const machine = named && (await w.order?.({ ask: 'machine', node: firstNode(w) }));
  if (!machine) return env.readFile;
  const remote = new Map(machine.files.filter(([path]) => named.includes(path)));
  return (path) => env.readFile?.(path) ?? remote.get(path)?.text;
}

/** Makes one of kubeadm's names, or a usual context, valid in the terminal's own file when a command chooses it. */
function addChosenName(w: Workstation, args: readonly string[], env: Env): void {
  const words = args.flatMap((word) => word.split('='));
  const path = env.variables?.['KUBECONFIG'] || ROOT_KUBECONFIG;
  if (!kubeconfigPaths(w.files.home).includes(path) || words.includes('--kubeconfig')) return;
  const chooses = (flag: RegExp, name: string): boolean =>
    words.some((word, i) => flag.test(word) && words[i + 1] === name);
  const usual = USUAL_CONTEXTS.find((name) => chooses(CONTEXT_FLAG, name));
  if (usual && ownKubeconfig(w.config).addContext(usual))
    env.err(
      `hint: the context ${usual} was added to ~/.kube/config for the cluster ${w.config.cluster}\n`,
    );
  const section = chooses(CONTEXT_FLAG, KUBEADM_NAMES.context)
    ? 'context'
    : chooses(/^--cluster$/, KUBEADM_NAMES.cluster) && 'cluster';
  if (section && ownKubeconfig(w.config).addKubeadmName(section))
    env.err(
      `hint: the kubeadm default name ${KUBEADM_NAMES[section]} was added to ~/.kube/config for the cluster ${w.config.cluster}\n`,
    );
}

/** Runs kubectl or helm with what its kubeconfig can lead to: the machines, and outside of `ssh` the profiles. */
export async function withKubeconfig(
  w: Workstation,
  args: readonly string[],
  given: Env,
  run: (env: Env) => Promise<number>,
): Promise<number> {
  const env = { ...given, findMachine: (host: string) => findMachine(w, host) };
  if (w.node) return run({ ...env, config: { ...w.config, others: undefined } });
  const own = ownKubeconfig(w.config);
  if (args.some((word) => CHOOSES.test(word))) await own.listProfiles();
  await own.openChosen();
  addChosenName(w, args, env);
  const code = await run({ ...env, readFile: await reader(w, args, env) });
  if (args.includes('config')) await own.openChosen();
  return code;
}

/** Returns the way back for a user without a kubeconfig or a cluster in it, after kubectl's error; otherwise ''. */
export function missingKubeconfigHint(
  w: Workstation,
  env: Env,
  error: string,
  isAttended: boolean,
): string {
  if (!error.includes('localhost:8080')) return '';
  if (env.readFile?.(ROOT_KUBECONFIG) !== undefined)
    return isAttended
      ? 'hint: kubectl falls back to localhost:8080 when the current context does not point to a known cluster. Check your settings with "kubectl config view"\n'
      : '';
  return w.node
    ? `hint: root has no kubeconfig on ${w.node.name}. Run kubectl on your own machine, or use /etc/kubernetes/admin.conf on a control plane node\n`
    : `hint: ~/.kube/config is missing. To restore it, run: mkdir -p ~/.kube; scp ${firstNode(w)}:/etc/kubernetes/admin.conf ~/.kube/config\n`;
}
