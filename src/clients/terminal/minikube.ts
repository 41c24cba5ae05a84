import {
  ALL_MACHINES,
  CONTROL_PLANE_TARGET,
  FIRST_MACHINE_NAMES,
  zoneOfTarget,
} from '../../engine/api/machines.ts';
import { isWorkerName } from '../../engine/api/nodes/nodeRules.ts';
import { SECOND } from '../../engine/sim/time.ts';
import type { ProfileRow } from '../../protocol/profiles.ts';
import type { KubeConfig } from '../kubectl/cli/Command.ts';
import type { FlagTable, ParsedLine } from '../../engine/kubectl/cli/flags.ts';
import { parseFlags } from '../../engine/kubectl/cli/flags.ts';
import { errorText, ExitError, KubectlError } from '../../engine/kubectl/errors.ts';
import type { Clusters } from './Clusters.ts';
import { noProxyHint } from './ebpfHints.ts';
import type { ClusterEnv } from './minikubeCluster.ts';
import { boxed, CLUSTER_VERBS } from './minikubeCluster.ts';
import { ownKubeconfig } from './OwnKubeconfig.ts';
import { KUBERNETES_VERSION } from '../../engine/api/release.ts';
import {
  applySettings,
  readSettings,
  SETTING_FLAGS,
  SKIP_PROXY,
  START_SECONDS,
  waitForNodes,
} from './minikubeSettings.ts';

interface ProfileEnv extends ClusterEnv {
  readonly clusters: Clusters;
}

type Verb = (line: ParsedLine, env: ProfileEnv) => Promise<number>;

/** Flags of every verb. */
const PROFILE: FlagTable = { profile: { type: 'string', short: 'p' } };

/** Flags of `start` that have no effect, and say so. */
const IGNORED = [
  'driver',
  'vm-driver',
  'container-runtime',
  'kubernetes-version',
  'apiserver-ips',
  'apiserver-names',
  'disk-size',
  'feature-gates',
  'insecure-registry',
  'mount-string',
  'network-plugin',
  'ports',
  'registry-mirror',
  'service-cluster-ip-range',
];

const FLAGS: Readonly<Record<string, FlagTable>> = {
  'docker-env': { unset: { type: 'bool', short: 'u' } },
  ip: { node: { type: 'string', short: 'n' } },
  service: { namespace: { type: 'string', short: 'n' }, url: { type: 'bool' } },
  start: {
    nodes: { type: 'int', short: 'n' },
    ha: { type: 'bool' },
    ...SETTING_FLAGS,
    ...Object.fromEntries(IGNORED.map((f) => [f, { type: 'string' }])),
  },
};

const HELP = `minikube start [-p NAME] [--nodes N] [--ha]    a new cluster in a profile of its own
minikube start --cpus N --memory SIZE          resizes every node
minikube start --cni flannel|kindnet           switches the Pod network to VXLAN or routes
minikube stop, minikube start                  powers all machines off and on
minikube profile [NAME]                        the open profile, or opens another
minikube profile list                          all profiles
minikube delete [-p NAME]                      deletes a profile and its cluster
minikube status, minikube ip [-n NODE]         the nodes, and the address of one
minikube node add [NAME]                       adds a worker; only Kubarium accepts a name
minikube node stop|start NAME                  powers one machine off or on
minikube node stop|start zone=ZONE             powers a zone off or on; only in Kubarium
minikube node stop|start control-plane         its programs, not its machines; only in Kubarium
minikube service NAME [--url], service list    the URLs of NodePorts
minikube addons list|enable|disable [NAME]     gateway, ingress and metrics-server
minikube image load|build|ls, docker-env       images for the nodes
minikube ssh [-n NODE] [COMMAND]               a shell on a node
`;

/** minikube commands that are not modelled. */
const NOT_MODELLED = 'cache config cp dashboard image logs mount pause podman-env unpause'.split(
  ' ',
);

const ADVICE: Readonly<Record<string, string>> = {
  dashboard: 'use the map and the inspector to explore the cluster',
  pause: 'use the Pause button to pause the simulation',
};

const HEAD =
  'Profile,Driver,Runtime,IP,Version,Status,Nodes,Active Profile,Active Kubecontext'.split(',');

const isStopped = (p: ProfileRow): boolean => p.poweredOff === p.controlPlanes + p.workers;

async function openProfile({ clusters }: ProfileEnv): Promise<ProfileRow> {
  return (await clusters.list()).find((p) => p.open)!;
}

function rowOf(p: ProfileRow, { server }: KubeConfig): readonly string[] {
  const nodes = String(p.controlPlanes + p.workers);
  const mark = p.open ? '*' : '';
  const status = isStopped(p) ? 'Stopped' : p.open ? 'OK' : 'Paused';
  const ip = new URL(server).hostname;
  return [p.name, 'browser', 'containerd', ip, KUBERNETES_VERSION, status, nodes, mark, mark];
}

/** Models: minikube cmd/minikube/cmd/config/profile.go, profile_list.go */
const profile: Verb = async ({ args }, env) => {
  const all = await env.clusters.list();
  const [, name] = args;
  if (name === undefined) env.out(`${all.find((p) => p.open)!.name}\n`);
  else if (name === 'list') env.out(boxed([HEAD, ...all.map((p) => rowOf(p, env.config))]));
  else if (!all.some((p) => p.name === name)) {
    env.err(
      `💡  if you want to create a profile you can by this command: minikube start -p ${name}\n`,
    );
  } else {
    if (!all.some((p) => p.name === name && p.open)) await env.clusters.open(name);
    env.out(`✅  minikube profile was successfully set to ${name}\n`);
  }
  return 0;
};

/** Powers on the machines that are off. Returns whether the API server is ready in time. */
async function powerOn(env: ProfileEnv): Promise<boolean> {
  const { name, poweredOff } = await openProfile(env);
  if (poweredOff === 0) return true;
  env.out(`🔄  Restarting existing machines for "${name}" ...\n`);
  const fault = { kind: 'start', target: ALL_MACHINES } as const;
  await env.clusters.order({ ask: 'command', command: { do: 'fault', fault } });
  return waitFor(env, '/readyz');
}

/** Returns whether the API server answers a path with 200 in time. */
async function waitFor({ transport, signal }: ProfileEnv, path: string): Promise<boolean> {
  for (let second = 0; second < START_SECONDS; second++) {
    await transport.sleep(SECOND, signal);
    if ((await transport.request({ method: 'GET', path }, signal)).code === 200) return true;
  }
  return false;
}

async function powerNode(action: 'start' | 'stop', name: string, env: ProfileEnv): Promise<number> {
  const machine = await env.clusters.order({ ask: 'machine', node: name });
  if (!machine && name !== CONTROL_PLANE_TARGET && !zoneOfTarget(name))
    throw new KubectlError(`there is no node "${name}". Use a name from "kubectl get nodes"`);
  const target = machine?.name ?? name;
  const fault =
    action === 'stop'
      ? ({ kind: action, target, how: 'power' } as const)
      : { kind: action, target };
  const what = machine ? `node ${name}` : (zoneOfTarget(name) ?? 'the control plane');
  await env.clusters.order({ ask: 'command', command: { do: 'fault', fault } });
  env.out(
    action === 'stop'
      ? `🛑  Successfully stopped ${what}\n`
      : `😄  Successfully started ${what}!\n`,
  );
  return 0;
}

/** The real minikube chooses the name itself. Here it can be given, as courses select nodes by name. */
const node: Verb = async ({ args: [, action, given, ...more] }, env) => {
  if ((action === 'stop' || action === 'start') && given && more.length === 0)
    return powerNode(action, given, env);
  if (action !== 'add' || more.length > 0)
    throw new KubectlError(
      'not modelled: this form of the command. Use "minikube node add [NAME]" or "minikube node stop|start NAME"',
    );
  const { next, taken } = await env.clusters.order({ ask: 'newNodeNames' });
  const name = given ?? next;
  if (taken.includes(name)) throw new KubectlError(`the name "${name}" is already taken`);
  if (!isWorkerName(name))
    throw new KubectlError(
      `invalid name "${name}": use up to 63 lowercase letters, digits, "-" and "."`,
    );
  await env.clusters.order({ ask: 'command', command: { do: 'addWorker', node: { name } } });
  if (!(await waitFor(env, `/api/v1/nodes/${name}`)))
    throw new KubectlError(`${name} has not joined the cluster after ${START_SECONDS}s`);
  env.out(`🏄  Successfully added ${name} to ${env.config.context}!\n`);
  return 0;
};

const stop: Verb = async (_, env) => {
  const open = await openProfile(env);
  const running = open.controlPlanes + open.workers - open.poweredOff;
  if (running > 0) {
    const fault = { kind: 'stop', target: ALL_MACHINES, how: 'power' } as const;
    await env.clusters.order({ ask: 'command', command: { do: 'fault', fault } });
  }
  env.out(`🛑  ${running} ${running === 1 ? 'node' : 'nodes'} stopped.\n`);
  return 0;
};

/** Reports a stopped cluster, which has no API. The exit code has a bit each for host, kubelet and API server. */
const status: Verb = async (line, env) => {
  const open = await openProfile(env);
  if (!isStopped(open)) return CLUSTER_VERBS['status']!(line, env);
  env.out(`${open.name}\nhost: Stopped\nkubelet: Stopped\napiserver: Stopped\n\n`);
  return 7;
};

/** Reduced: a control-plane node runs no Pods of users, so there is at least one worker. */
const start: Verb = async ({ flags }, env) => {
  const all = await env.clusters.list();
  const open = all.find((p) => p.open)!.name;
  const name = flags.text('profile') || open;
  const settings = readSettings(flags, env);
  for (const flag of IGNORED)
    if (flags.has(flag)) env.err(`❗  not modelled: --${flag} has no effect\n`);
  const controlPlanes = flags.bool('ha') ? 3 : 1;
  const nodes = flags.has('nodes') ? flags.int('nodes') : controlPlanes * 2;
  const workers = nodes - controlPlanes;
  if (all.some((p) => p.name === name)) {
    if (settings.skipsProxy)
      env.err(`❗  --extra-config=${SKIP_PROXY} affects only a new profile: add -p NAME\n`);
    if (name !== open) await env.clusters.open(name);
    if (!(await powerOn(env))) {
      env.err(`❌  The API server is not ready after ${START_SECONDS}s\n`);
      return 1;
    }
  } else if (workers < (controlPlanes === 1 ? 1 : 3)) {
    env.err(
      `not modelled: ${nodes} nodes with ${controlPlanes} in the control plane. Your Pods run only on worker nodes, so increase --nodes\n`,
    );
    return 1;
  } else {
    env.out(`👍  Starting "${name}": ${controlPlanes} control-plane, ${workers} workers\n`);
    const proxy = settings.skipsProxy && ({ kubeProxy: false } as const);
    await env.clusters.start(name, { controlPlanes, workers, ...proxy });
    await waitForNodes(env, nodes);
    if (settings.skipsProxy) env.err(noProxyHint(FIRST_MACHINE_NAMES[0]));
  }
  ownKubeconfig(env.config).restore();
  await applySettings(settings, env, env.clusters.order);
  env.out(
    `🏄  Done! kubectl is now configured to use "${name}" cluster and "${env.config.namespace}" namespace by default\n`,
  );
  return 0;
};

/** Deletes a profile. The last one gets an empty cluster, since the page always needs one. */
const remove: Verb = async ({ flags }, env) => {
  const all = await env.clusters.list();
  const open = all.find((p) => p.open)!.name;
  const name = flags.text('profile') || open;
  const others = all.filter((p) => p.name !== name);
  if (others.length === all.length) {
    env.err(`🤷  The "${name}" cluster does not exist\n`);
    return 1;
  }
  if (others.length === 0) await env.clusters.renew(name);
  else {
    if (name === open) await env.clusters.open(others[0]!.name);
    await env.clusters.remove(name);
  }
  env.out(`💀  Removed all traces of the "${name}" cluster.\n`);
  if (others.length === 0)
    env.out('👉  A new, empty cluster has replaced it: one is always open.\n');
  return 0;
};

const VERBS: Readonly<Record<string, Verb>> = {
  node,
  profile,
  start,
  stop,
  status,
  delete: remove,
};

/** Runs `minikube` and returns the exit code. Models: minikube cmd/minikube/cmd */
export async function minikube(
  words: readonly string[],
  env: ClusterEnv & { readonly clusters: Clusters | undefined },
): Promise<number> {
  const verb = words.find((w, i) => !w.startsWith('-') && words[i - 1] !== '-p') ?? 'help';
  const run = new Map(Object.entries({ ...CLUSTER_VERBS, ...(env.clusters && VERBS) })).get(verb);
  if (!run) {
    if (verb === 'help') env.out(HELP);
    else if (NOT_MODELLED.includes(verb) || verb in VERBS)
      env.err(`not modelled: minikube ${verb}${ADVICE[verb] ? ` (${ADVICE[verb]})` : ''}\n`);
    else env.err(`Error: unknown command "${verb}" for "minikube"\n`);
    return verb === 'help' ? 0 : 1;
  }
  try {
    const line = parseFlags(words, FLAGS[verb] ?? {}, verb, PROFILE);
    const chosen = line.flags.text('profile') || env.config.context;
    if (chosen === env.config.context || /start|delete|profile/.test(verb))
      return await run(line, env as ProfileEnv);
    env.err(`not modelled: minikube ${verb} for ${chosen}, which is not the open profile\n`);
    return 1;
  } catch (e) {
    env.err(e instanceof ExitError ? `Error: ${wordOf(e)}\n` : errorText(e));
    return 1;
  }
}

/** Returns a usage error's message without kubectl's hint. */
function wordOf(e: ExitError): string {
  return e.message.split('\n', 1)[0]!.replace(/^error: /, '');
}
