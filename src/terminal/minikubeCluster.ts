import type { KubeObject } from '../engine/api/meta/ObjectMeta.ts';
import type { Env } from '../kubectl/cli/Command.ts';
import type { ParsedLine } from '../kubectl/cli/flags.ts';
import { Client } from '../kubectl/client/Client.ts';
import { KubectlError } from '../kubectl/client/errors.ts';
import { kubectl } from '../kubectl/kubectl.ts';
import { listAt, textAt } from '../kubectl/print/read.ts';
import { mergePatch } from '../engine/apiserver/patch/mergePatch.ts';
import { readManifest } from '../kubectl/manifest/readManifest.ts';
import INGRESS from '../scenarios/templates/ingress.yaml?raw';
import METRICS_SERVER from '../scenarios/templates/metrics-server.yaml?raw';

/** What the verbs need that use the API of the open profile. */
export type ClusterEnv = Pick<Env, 'transport' | 'out' | 'err' | 'signal' | 'config'>;

type Verb = (line: ParsedLine, env: ClusterEnv) => Promise<number>;

/** The Deployment of each add-on. Its manifest is the gallery's template of the same name. */
const ADDONS = new Map([
  ['ingress', 'ingress-nginx/deployments/ingress-nginx-controller'],
  ['metrics-server', 'kube-system/deployments/metrics-server'],
]);

const TEMPLATES = new Map([
  ['ingress', INGRESS],
  ['metrics-server', METRICS_SERVER],
]);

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

function get(env: ClusterEnv, path: string): Promise<KubeObject> {
  return new Client(env.transport, env.err, env.signal).ask({
    method: 'GET',
    path,
  }) as Promise<KubeObject>;
}

async function nodeAddress(env: ClusterEnv, name = ''): Promise<string> {
  const answer = await get(env, `/api/v1/nodes${name && `/${name}`}`);
  const addresses = listAt(listAt(answer, 'items')[0] ?? answer, 'status.addresses');
  return textAt(
    addresses.find((a) => a['type'] === 'InternalIP'),
    'address',
  );
}

const service: Verb = async ({ args: [, name], flags }, env) => {
  if (name === undefined) throw new KubectlError('You must specify service name(s) or "list"');
  const namespace = flags.text('namespace') || (name === 'list' ? '' : 'default');
  const path = `/api/v1${namespace && `/namespaces/${namespace}`}/services`;
  const all =
    name === 'list' ? listAt(await get(env, path), 'items') : [await get(env, `${path}/${name}`)];
  const ip = await nodeAddress(env);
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

/** Returns the controller of the Ingress template as minikube has it: the default class, at `minikube ip`. */
function ingressAddon(template: string, ip: string): string {
  const patches: Readonly<Record<string, object>> = {
    IngressClass: {
      metadata: { annotations: { 'ingressclass.kubernetes.io/is-default-class': 'true' } },
    },
    Service: { spec: { type: 'NodePort', externalIPs: [ip] } },
  };
  const all = readManifest(template).map((d) => d.value as KubeObject);
  const controller = all.slice(all.findIndex((o) => o.kind === 'Namespace'));
  return controller.map((o) => JSON.stringify(mergePatch(o, patches[o.kind!] ?? {}))).join('\n');
}

const addons: Verb = async ({ args: [, action = 'list', name = ''] }, env) => {
  if (action === 'list') {
    const rows = [['ADDON NAME', 'STATUS']];
    for (const [addon, place] of ADDONS) {
      const { code } = await env.transport.request({
        method: 'GET',
        path: `/apis/apps/v1/namespaces/${place}`,
      });
      rows.push([addon, code === 200 ? 'enabled' : 'disabled']);
    }
    env.out(boxed(rows));
    return 0;
  }
  const text = TEMPLATES.get(name);
  if (text === undefined || (action !== 'enable' && action !== 'disable')) {
    throw new KubectlError(
      `not modelled: minikube addons ${action} ${name} (see minikube addons list)`,
    );
  }
  const stdin = name === 'ingress' ? ingressAddon(text, await nodeAddress(env)) : text;
  const words = action === 'enable' ? ['apply'] : ['delete', '--ignore-not-found', '--wait=false'];
  const err = (line: string): void => void (line.startsWith('Warning:') || env.err(line));
  const code = await kubectl([...words, '-f', '-'], { ...env, stdin, err, out: () => undefined });
  if (code === 0) env.out(`🌟  The '${name}' addon is ${action}d\n`);
  return code;
};

/** The verbs of minikube that use the API of the open profile. */
export const CLUSTER_VERBS: Readonly<Record<string, Verb>> = {
  addons,
  service,
  async ip({ flags }, env) {
    env.out(`${await nodeAddress(env, flags.text('node'))}\n`);
    return 0;
  },
  async status(_, env) {
    let code = 0;
    for (const node of listAt(await get(env, '/api/v1/nodes'), 'items') as readonly KubeObject[]) {
      const { name, labels = {} } = node.metadata ?? {};
      const type = 'node-role.kubernetes.io/control-plane' in labels ? 'Control Plane' : 'Worker';
      const isLost = listAt(node, 'status.conditions').some((x) => x['status'] === 'Unknown');
      if (isLost) code = 2;
      env.out(`${name}\ntype: ${type}\nkubelet: ${isLost ? 'Unreachable' : 'Running'}\n\n`);
    }
    return code;
  },
  async 'docker-env'({ flags }, env) {
    const name = 'MINIKUBE_ACTIVE_DOCKERD';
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
