import type { KubeadmRequest } from '../../../../engine/api/KubeadmCall.ts';
import { KUBEADM_PATH } from '../../../../engine/api/KubeadmCall.ts';
import { API_PORT } from '../../../../engine/api/kubeconfig/clusterEndpoint.ts';
import type { Kubeconfig } from '../../../../engine/api/kubeconfig/loadKubeconfig.ts';
import { loadKubeconfig } from '../../../../engine/api/kubeconfig/loadKubeconfig.ts';
import { reachServer } from '../../../../engine/api/kubeconfig/reachServer.ts';
import { KUBERNETES_FOLDER } from '../../../../engine/api/nodePaths.ts';
import type { Manifest } from '../../../../engine/api/kubeadm/Manifest.ts';
import { MINUTE, SECOND } from '../../../../engine/sim/time.ts';
import type { KubeRequest, KubeResponse } from '../../../../engine/kubectl/KubeRequest.ts';
import type { Json } from '../../../kubectl/print/read.ts';
import { listAt, mapAt, textAt } from '../../../kubectl/print/read.ts';
import { fail } from './KubeadmError.ts';
import type { KubeadmRun } from './KubeadmRun.ts';
import { INSECURE_HEADER, isUnverified } from '../../../../engine/api/certificates/goVerify.ts';

export const ADMIN_KUBECONFIG = `${KUBERNETES_FOLDER}/admin.conf`;
export const SYSTEM = '/api/v1/namespaces/kube-system';

/** kubeadm repeats a failed call for a minute. */
export const API_CALL = { timeoutUs: MINUTE, intervalUs: SECOND };

type Call = Pick<KubeRequest, 'method' | 'path' | 'body'> & {
  readonly query?: Readonly<Record<string, string>>;
};

/** kubeadm's client of the API. Its requests leave from the machine, as the user of a kubeconfig. */
export class Api {
  readonly config: Kubeconfig;
  readonly #run: KubeadmRun;

  constructor(run: KubeadmRun, config: Kubeconfig) {
    this.#run = run;
    this.config = config;
  }

  /** Returns the client of a kubeconfig on the machine, or of a text that represents it. */
  static of(run: KubeadmRun, path: string, text = run.disk.text(path)): Api {
    if (text === undefined)
      fail(`failed to load admin kubeconfig: open ${path}: no such file or directory`);
    const config = loadKubeconfig(path, (name) => (name === path ? text : run.disk.text(name)));
    return 'error' in config ? fail(config.error) : new Api(run, config);
  }

  /** Returns the client with the same user and the API server of its own machine. */
  local(): Api {
    const { ip: host } = this.#run.machine;
    const server = `https://${host}:${API_PORT}`;
    return new Api(this.#run, { ...this.config, server, host, port: API_PORT });
  }

  /** Sends a request once. Throws when no server answers. */
  async send(call: Call): Promise<KubeResponse> {
    const { config } = this;
    const { machine, node, now } = this.#run;
    const verb = call.method[0]! + call.method.slice(1).toLowerCase();
    const where = `${verb} "${config.server}${call.path}?timeout=10s"`;
    const target = await node.order({ ask: 'machine', node: config.host });
    const find = (host: string) => {
      const found = host === machine.name ? machine : target;
      return found && { name: found.name, ip: found.ip, apiPort: API_PORT };
    };
    const access = reachServer(config, machine.name, find, now);
    if ('error' in access)
      fail(access.stage === 'response' ? access.error : `${where}: ${access.error}`);
    const type = call.method === 'PATCH' ? 'strategic-merge-patch+json' : 'json';
    const headers = {
      'content-type': `application/${type}`,
      ...(config.skipsVerification && { [INSECURE_HEADER]: 'true' }),
      ...(!access.user && { authorization: `Bearer ${config.token}` }),
    };
    const user = config.certificate &&
      access.user && { ...access.user, groups: [...access.user.groups, 'system:authenticated'] };
    const request = { ...call, headers, ...(user && { user }) };
    const body: KubeadmRequest = { machine: machine.name, server: access.machine ?? '', request };
    const { method } = call;
    const response = await node.transport.request(
      { method, path: KUBEADM_PATH, body },
      node.signal,
    );
    if (response.code !== 0) return response;
    if (isUnverified(response.body)) fail(`${where}: ${response.body}`);
    const address = `dial tcp ${target?.ip ?? config.host}:${config.port}`;
    if (target?.reachable === false) fail(`${where}: ${address}: connect: no route to host`);
    const refused = `${address}: connect: connection refused`;
    return fail(`${where}: ${response.body === 'timeout' ? 'context deadline exceeded' : refused}`);
  }

  /** Sends a request once and returns the body of a success. */
  async once(call: Call): Promise<Json> {
    return bodyOf(await this.send(call));
  }

  /** Sends a request until a server answers without an error of its own. */
  call(call: Call): Promise<KubeResponse> {
    return this.#run.poll(API_CALL, async () => {
      const response = await this.send(call);
      if (response.code >= 500) bodyOf(response);
      return response;
    });
  }

  async get(path: string): Promise<Json> {
    return bodyOf(await this.call({ method: 'GET', path }));
  }

  /** Returns undefined for an object that does not exist. */
  async find(path: string): Promise<Json | undefined> {
    const response = await this.call({ method: 'GET', path });
    return response.code === 404 ? undefined : bodyOf(response);
  }

  async list(path: string, query: Call['query'] = {}): Promise<readonly Json[]> {
    return listAt(bodyOf(await this.call({ method: 'GET', path, query })), 'items');
  }

  async change(method: Call['method'], path: string, body?: unknown): Promise<Json> {
    return bodyOf(await this.call({ method, path, body }));
  }

  /** Creates objects. One that exists is replaced, unless `keeps` is set. */
  async put(manifests: readonly Manifest[], keeps = false): Promise<void> {
    for (const { path, object } of manifests) {
      const own = `${path}/${object.metadata!.name}`;
      const exists = (await this.find(own)) !== undefined;
      if (!exists) await this.change('POST', path, object);
      else if (!keeps) await this.change('PUT', own, object);
    }
  }
}

function bodyOf({ code, body }: KubeResponse): Json {
  if (code >= 300) fail(textAt(body, 'message') || String(body).trim());
  return mapAt({ body }, 'body');
}
