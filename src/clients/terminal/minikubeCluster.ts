import type { KubeObject } from '../../engine/api/meta/ObjectMeta.ts';
import { ADDON_NAMES, Addons, nodeAddress } from '../kubectl/addons/addons.ts';
import type { Env } from '../kubectl/cli/Command.ts';
import type { ParsedLine } from '../../engine/kubectl/cli/flags.ts';
import { Client } from '../kubectl/client/Client.ts';
import { KubectlError } from '../../engine/kubectl/errors.ts';
import { notNeededHint } from '../kubectl/client/notNeeded.ts';
import { listAt, textAt } from '../kubectl/print/read.ts';

/** What the verbs need that use the API of the open profile. */
export type ClusterEnv = Pick<Env, 'transport' | 'out' | 'err' | 'signal' | 'config'>;

type Verb = (line: ParsedLine, env: ClusterEnv) => Promise<number>;

/** Returns a table in a box; the first row is its head. */
export function boxed(rows: readonly (readonly string[])[]): string {
  const widths = rows[0]!.map((_, i) => Math.max(...rows.map((r) => r[i]!.length)));
  const rule = (left: string, middle: string, right: string): string =>
    `${left}${widths.map((w) => '─'.repeat(w + 2)).join(middle)}${right}\n`;
  const [head, ...rest] = rows.map(
    (r) => `│ ${r.map((c, i) => c.padEnd(widths[i]!)).join(' │ ')} │\n`,
  );
  return `${rule('┌', '┬', '┐')}${head}${rule('├', '┼', '┤')}${rest.join('')}${rule('└', '┴', '┘')}`;
}

function clientOf(env: ClusterEnv): Client {
  return new Client(env.transport, env.err, env.signal);
}

function get(env: ClusterEnv, path: string): Promise<KubeObject> {
  return clientOf(env).ask({ method: 'GET', path }) as Promise<KubeObject>;
}

const service: Verb = async ({ args: [, name], flags }, env) => {
  if (name === undefined) throw new KubectlError('You must specify service name(s) or "list"');
  const namespace = flags.text('namespace') || (name === 'list' ? '' : 'default');
  const path = `/api/v1${namespace && `/namespaces/${namespace}`}/services`;
  const all =
    name === 'list' ? listAt(await get(env, path), 'items') : [await get(env, `${path}/${name}`)];
  const ip = await nodeAddress(clientOf(env));
  const rows = all.flatMap((s) =>
    listAt(s, 'spec.ports').map(({ port, nodePort }) => [
      textAt(s, 'metadata.namespace'),
      textAt(s, 'metadata.name'),
      String(port),
      typeof nodePort === 'number' ? `http://${ip}:${nodePort}` : 'No node port',
    ]),
  );
  const urls = rows.map((row) => row[3]!).filter((url) => url.startsWith('http'));
  if (name !== 'list' && urls.length === 0)
    throw new KubectlError(`service ${namespace}/${name} has no node port`);
  if (flags.bool('url')) env.out(`${urls.join('\n')}\n`);
  else {
    env.out(boxed([['NAMESPACE', 'NAME', 'TARGET PORT', 'URL'], ...rows]));
    if (name !== 'list')
      env.out(`👉  A browser cannot reach the simulated cluster. Run: curl ${urls[0]}\n`);
  }
  return 0;
};

const addons: Verb = async ({ args: [, action = 'list', name = ''] }, env) => {
  const all = new Addons(env.transport, env.signal);
  if (action === 'list') {
    const rows = [['ADDON NAME', 'STATUS']];
    for (const addon of ADDON_NAMES)
      rows.push([addon, (await all.isEnabled(addon)) ? 'enabled' : 'disabled']);
    env.out(boxed(rows));
    return 0;
  }
  if (name === 'metallb') {
    env.err(notNeededHint(name));
    return 0;
  }
  if (!ADDON_NAMES.includes(name) || (action !== 'enable' && action !== 'disable')) {
    throw new KubectlError(
      `not modelled: minikube addons ${action} ${name} (see minikube addons list)`,
    );
  }
  if (action === 'disable') await all.disable(name);
  else if (!(await all.enable(name, () => env.out(`🔎  Verifying ${name} addon...\n`))))
    env.err(`❗  The '${name}' addon is not ready after a minute. See: kubectl get pods -A\n`);
  env.out(`🌟  The '${name}' addon is ${action}d\n`);
  return 0;
};

/** Returns the state of a node's API server, by its mirror Pod. */
async function serverState(env: ClusterEnv, node: string | undefined, ofNode: string) {
  const pods = await get(env, '/api/v1/namespaces/kube-system/pods');
  const pod = listAt(pods, 'items').find(
    (p) => textAt(p, 'metadata.name') === `kube-apiserver-${node}`,
  );
  const isReady = listAt(pod, 'status.containerStatuses').some((c) => c['ready']);
  return ofNode === 'Running' && !isReady ? 'Stopped' : ofNode;
}

/** The verbs of minikube that use the API of the open profile. */
export const CLUSTER_VERBS: Readonly<Record<string, Verb>> = {
  addons,
  service,
  async ip({ flags }, env) {
    env.out(`${await nodeAddress(clientOf(env), flags.text('node'))}\n`);
    return 0;
  },
  async status(_, env) {
    let code = 0;
    for (const node of listAt(await get(env, '/api/v1/nodes'), 'items') as readonly KubeObject[]) {
      const { name, labels = {} } = node.metadata ?? {};
      const type = 'node-role.kubernetes.io/control-plane' in labels ? 'Control Plane' : 'Worker';
      const isLost = listAt(node, 'status.conditions').some((x) => x['status'] === 'Unknown');
      if (isLost) code = 2;
      const state = isLost ? 'Unreachable' : 'Running';
      const more =
        type === 'Worker'
          ? ''
          : `apiserver: ${await serverState(env, name, state)}\nkubeconfig: Configured\n`;
      env.out(`${name}\ntype: ${type}\nhost: ${state}\nkubelet: ${state}\n${more}\n`);
    }
    return code;
  },
  async 'docker-env'({ flags }, env) {
    const name = 'MINIKUBE_ACTIVE_DOCKERD';
    if (!flags.bool('unset'))
      env.err(
        'note: real minikube refuses docker-env on a cluster with more than one node (ENV_MULTINODE_CONFLICT). Use "minikube image load" there\n',
      );
    env.out(
      flags.bool('unset')
        ? `unset ${name}\n`
        : `export ${name}="${env.config.context}"\n# After "eval $(minikube docker-env)" the nodes get each image that docker builds or tags.\n`,
    );
    return 0;
  },
  async tunnel(_, env) {
    env.out(
      '👉  No tunnel is needed: curl in this terminal reaches the EXTERNAL-IP of a Service.\n',
    );
    return 0;
  },
  async version(_, env) {
    env.out('minikube version: simulated by Kubarium\n');
    return 0;
  },
};
