import type { PodNetworkBackend } from '../../engine/api/ClusterCommand.ts';
import { NODE_LIMITS } from '../../engine/api/nodes/NodeError.ts';
import { NODE_RULES } from '../../engine/api/nodes/nodeRules.ts';
import type { ProxyMode } from '../../engine/api/ProxyMode.ts';
import { PROXY_MODES } from '../../engine/api/ProxyMode.ts';
import { compareQuantities } from '../../engine/api/quantity.ts';
import { SECOND } from '../../engine/sim/time.ts';
import { ADDON_NAMES, Addons } from '../kubectl/addons/addons.ts';
import type { FlagTable, ParsedLine } from '../../engine/kubectl/cli/flags.ts';
import type { Json } from '../kubectl/print/read.ts';
import { listAt, textAt } from '../kubectl/print/read.ts';
import type { SendOrder } from './Clusters.ts';
import { CILIUM_HINT, NO_PROXY_MODE_HINT } from './ebpfHints.ts';
import type { ClusterEnv } from './minikubeCluster.ts';

/** How long to wait for the API server of a stopped cluster, or for nodes. */
export const START_SECONDS = 120;

/** The flags of `minikube start` that change a cluster once it runs. */
export const SETTING_FLAGS: FlagTable = {
  addons: { type: 'list' },
  cni: { type: 'string' },
  cpus: { type: 'string' },
  'extra-config': { type: 'list' },
  memory: { type: 'string' },
};

const BACKENDS = new Map<string, PodNetworkBackend>([
  ['flannel', 'vxlan'],
  ['cilium', 'vxlan'],
  ['auto', 'routes'],
  ['bridge', 'routes'],
  ['kindnet', 'routes'],
]);

/** The value of `--extra-config` for a new cluster without kube-proxy. */
export const SKIP_PROXY = 'kubeadm.skip-phases=addon/kube-proxy';

/** Sizes that leave the nodes as they are. */
const UNLIMITED = /^(?:max|no-limit|)$/;

/** The least that minikube accepts for a node of the control plane. */
const CPUS_MIN = 2;
const MEMORY_MIN = '1800Mi';

interface Size {
  readonly cpu?: number;
  readonly memory?: string;
}

interface Settings {
  readonly size: Size;
  readonly backend: PodNetworkBackend | undefined;
  readonly mode: ProxyMode | undefined;
  readonly skipsProxy: boolean;
  readonly addons: readonly string[];
}

function readCpus(text: string, err: ClusterEnv['err']): Size {
  if (UNLIMITED.test(text)) return {};
  if (NODE_RULES.cpu(text) && Number(text) >= CPUS_MIN) return { cpu: Number(text) };
  err(
    `❗  --cpus=${text} has no effect: use a whole number from ${CPUS_MIN} to ${NODE_LIMITS.cpuMax}\n`,
  );
  return {};
}

/** minikube's units are binary, and a number alone counts megabytes. */
function readMemory(text: string, err: ClusterEnv['err']): Size {
  if (UNLIMITED.test(text)) return {};
  const [, number = '0', unit = 'm'] = /^(\d+(?:\.\d+)?) ?(?:([kmgt])i?b?)?$/i.exec(text) ?? [];
  const memory = `${Math.floor(Number(number) * 1024 ** ('kmgt'.indexOf(unit.toLowerCase()) - 1))}Mi`;
  if (NODE_RULES.memory(memory) && compareQuantities(memory, MEMORY_MIN) >= 0) return { memory };
  err(
    `❗  --memory=${text} has no effect: use a size from ${MEMORY_MIN} to ${NODE_LIMITS.memoryMax}, such as 4g\n`,
  );
  return {};
}

/** Reads `SETTING_FLAGS` and names the values that have no effect. None is an error, since 1.1.0 accepted them all. */
export function readSettings(flags: ParsedLine['flags'], { err }: ClusterEnv): Settings {
  const size = { ...readCpus(flags.text('cpus'), err), ...readMemory(flags.text('memory'), err) };
  const cni = flags.text('cni');
  const addons = flags.list('addons');
  const extras = flags.list('extra-config');
  const mode = PROXY_MODES.find((name) => extras.includes(`kube-proxy.mode=${name}`));
  const ignored = [
    ...extras
      .filter((extra) => extra !== `kube-proxy.mode=${mode}` && extra !== SKIP_PROXY)
      .map((extra) => `extra-config=${extra}`),
    ...(cni === '' || BACKENDS.has(cni) ? [] : [`cni=${cni}`]),
    ...addons.filter((name) => !ADDON_NAMES.includes(name)).map((name) => `addons=${name}`),
  ];
  for (const flag of ignored) err(`❗  not modelled: --${flag} has no effect\n`);
  if (extras.includes('kube-proxy.mode=ebpf')) err(NO_PROXY_MODE_HINT);
  if (cni === 'cilium') err(CILIUM_HINT);
  const skipsProxy = extras.includes(SKIP_PROXY);
  return {
    size,
    // The mode is a setting of kube-proxy, and must not install it.
    mode: skipsProxy ? undefined : mode,
    skipsProxy,
    backend: BACKENDS.get(cni),
    addons: addons.filter((name) => ADDON_NAMES.includes(name)),
  };
}

async function listNodes({ transport, signal }: ClusterEnv): Promise<readonly Json[]> {
  const { body } = await transport.request({ method: 'GET', path: '/api/v1/nodes' }, signal);
  return listAt(body, 'items');
}

function isReady(node: Json): boolean {
  return listAt(node, 'status.conditions').some(
    (c) => c['type'] === 'Ready' && c['status'] === 'True',
  );
}

function hasSize(node: Json, size: Size): boolean {
  return Object.entries(size).every(
    ([name, amount]) =>
      compareQuantities(textAt(node, `status.capacity.${name}`) || '0', String(amount)) === 0,
  );
}

/** Waits until a number of nodes are ready, and report a size if one is given. */
export async function waitForNodes(env: ClusterEnv, count: number, size: Size = {}): Promise<void> {
  for (let second = 0; second < START_SECONDS; second++) {
    const ready = (await listNodes(env)).filter((node) => isReady(node) && hasSize(node, size));
    if (ready.length >= count) return;
    await env.transport.sleep(SECOND, env.signal);
  }
  env.err(`❗  Some nodes are not ready after ${START_SECONDS}s\n`);
}

async function resizeNodes(size: Size, env: ClusterEnv, order: SendOrder): Promise<void> {
  const nodes = await listNodes(env);
  if (nodes.length > NODE_LIMITS.nodes)
    return env.err(`❗  not modelled: resizing more than ${NODE_LIMITS.nodes} nodes at once\n`);
  for (const node of nodes.filter((one) => !hasSize(one, size))) {
    const machine = textAt(node, 'metadata.name');
    await order({ ask: 'command', command: { do: 'resizeMachine', machine, ...size } });
    env.out(`🔧  Resizing ${machine} ...\n`);
  }
  await waitForNodes(env, nodes.filter(isReady).length, size);
}

/** Changes the open cluster. Unlike minikube it also resizes an existing one, since one always exists. */
export async function applySettings(
  { size, backend, mode, addons }: Settings,
  env: ClusterEnv,
  order: SendOrder,
): Promise<void> {
  if (backend) {
    await order({ ask: 'command', command: { do: 'podNetwork', backend } });
    env.out(`🔗  The Pod network uses ${backend === 'vxlan' ? 'VXLAN' : 'direct routes'}\n`);
  }
  if (mode) await order({ ask: 'command', command: { do: 'proxyMode', mode } });
  if (Object.keys(size).length > 0) await resizeNodes(size, env, order);
  for (const name of addons) await new Addons(env.transport, env.signal).enable(name);
  if (addons.length > 0) env.out(`🌟  Enabled addons: ${addons.join(', ')}\n`);
}
