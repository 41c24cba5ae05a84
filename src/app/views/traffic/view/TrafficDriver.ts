import type {
  IpvsScheduler,
  PodNetworkBackend,
  TrafficFrom,
} from '../../../../engine/api/ClusterCommand.ts';
import type { Pod } from '../../../../engine/api/core/pod/fields.ts';
import type { Dataplane } from '../../../../engine/api/Dataplane.ts';
import type { KubeRequest, KubeResponse } from '../../../../engine/kubectl/KubeRequest.ts';
import type { SendOrder } from '../../../../protocol/orders.ts';
import type { Choice, Parties, Target } from '../../../../protocol/parties.ts';
import { OUTSIDE_CLIENT } from '../../../../protocol/parties.ts';
import type { PathQuestion, PathSetting, RequestPath } from '../../../../protocol/requestPath.ts';
import type { WholeRequest } from '../../../../protocol/wholeRequest.ts';
import { proxyModeOrder } from '../../../base/stores/proxyModes.ts';
import type { AddingCase } from './cases.ts';
import { caseObjects, isFromOutside } from './cases.ts';
import type { Manifest } from './manifests.ts';
import { BACKENDS, clientPod, exampleService } from './manifests.ts';

/** How the view reaches a cluster. A request runs the clock until its response. */
export interface Port {
  readonly order: SendOrder;
  readonly request: (request: KubeRequest) => Promise<KubeResponse>;
}

/** A command's root, and the IP of one of the clients that it set off. */
export interface WantedRequest {
  readonly root: number;
  readonly sender: string;
}

/** An action that the cluster did not allow. `reason` is the key of its explanation. */
export class Obstacle extends Error {
  readonly reason:
    | 'refused'
    | 'notSwitched'
    | 'proxyDown'
    | 'notReplaced'
    | 'notReady'
    | 'caseNotReady'
    | 'noRules'
    | 'noClient'
    | 'noPath'
    | 'unknownAddress'
    | 'stays';
  constructor(reason: Obstacle['reason'], message = '') {
    super(message);
    this.reason = reason;
  }
}

const COLLECTIONS: Readonly<Record<Manifest['kind'], readonly [string, string]>> = {
  Service: ['api/v1', 'services'],
  Pod: ['api/v1', 'pods'],
  Deployment: ['apis/apps/v1', 'deployments'],
  NetworkPolicy: ['apis/networking.k8s.io/v1', 'networkpolicies'],
};

/** The first step of the clock while waiting, its longest, and the whole wait, µs. */
const FIRST_STEP_US = 20_000;
const STEP_MAX_US = 1e6;
const PATIENCE_US = 120e6;

/** Time in which a change reaches the kube-proxies, µs. */
const WATCH_US = 100_000;

/** Requests after which chance has almost certainly picked a given backend of three. */
const TRIES_MAX = 24;

/** Time after which `curl` gives up, s. */
const CURL_SECONDS = 5;

function pathOf(kind: Manifest['kind'], namespace: string, name?: string): string {
  const [group, resource] = COLLECTIONS[kind];
  return `/${group}/namespaces/${namespace}/${resource}${name ? `/${name}` : ''}`;
}

function refusal({ body }: KubeResponse): Obstacle {
  const message = typeof body === 'string' ? body : (body as { message?: string } | null)?.message;
  return new Obstacle('refused', message);
}

function isOutside({ client, target }: Parties): boolean {
  return client === OUTSIDE_CLIENT || isFromOutside(target?.case ?? '');
}

/** Returns the host and port at which a Pod calls a Service, by a name or else by its ClusterIP. */
export function addressOf(target: Target, host = target.clusterIP): string {
  const { name, namespace, clusterIP, port, targetPort } = target;
  // No rule translates the port of a headless Service.
  const called = !clusterIP && typeof targetPort === 'number' ? targetPort : port;
  return `${host || `${name}.${namespace}`}:${called}`;
}

/** Who sends a request, and the host and port that it calls. */
export interface Call extends Pick<WholeRequest, 'address' | 'url'> {
  readonly from: TrafficFrom;
}

/** Returns the call that repeats a request, unless choosing its client and Service does that. */
export function repeatOf({ client, address, url, path, outcome }: WholeRequest): Call | undefined {
  // A lookup has no port to call.
  if (outcome === 'resolved') return undefined;
  const { at, namespace, name } = client;
  if (at === 'pod')
    return namespace ? { from: { at, name: `${namespace}/${name}` }, address } : undefined;
  if (path && !url) return undefined;
  return { from: at === 'node' ? { at, name } : { at }, address, url };
}

/** Throws an obstacle if the node that took a request has kept another mode, for lack of a kube-proxy or an agent. */
export function checkMode(mode: Dataplane, { path }: WholeRequest): void {
  if (!path || path.setting.mode === mode) return;
  const { mode: kept, proxyRuns, node } = path.setting;
  if (mode === 'ebpf' || kept === 'ebpf') throw new Obstacle('notReplaced', node.name);
  if (!proxyRuns) throw new Obstacle('proxyDown', node.name);
}

/** Returns whether a request went from one node to another, or would have. */
export function crossesNodes({ crossing }: WholeRequest): boolean {
  return new Set(crossing?.nodes.map(({ name }) => name).filter(Boolean)).size > 1;
}

function callOf(parties: Parties): Call {
  const { target, client, entry } = parties;
  if (!target || client === '') throw new Obstacle('noClient');
  const { port, balancerIP, nodePort } = target;
  if (isOutside(parties)) {
    const address = balancerIP ? `${balancerIP}:${port}` : `${entry?.ip}:${nodePort}`;
    return { from: { at: 'outside' }, address };
  }
  const host = parties.hasDns ? `${target.name}.${target.namespace}` : undefined;
  return { from: { at: 'pod', name: client }, address: addressOf(target, host) };
}

/** Without a client, a node takes its place, and without a Service the cluster's DNS. */
export function questionOf(parties: Parties): PathQuestion {
  const { target, client, entry } = parties;
  const service = target ? `${target.namespace}/${target.name}` : 'kube-system/kube-dns';
  if (!target || client === '') return { from: { at: 'node', name: entry?.name ?? '' }, service };
  if (!isOutside(parties)) return { from: { at: 'pod', name: client }, service };
  const by = target.balancerIP ? 'LoadBalancer' : 'NodePort';
  return { from: { at: 'outside' }, service, by, node: entry?.name };
}

/** Tests for the request that shows what a case is about; in other cases the first one does. */
const SHOWS: Readonly<Record<string, (request: RequestPath, n: number) => boolean>> = {
  refuse: ({ first, dials }) => [first, ...dials].some((a) => a.end === 'refused'),
  affinity: (_, n) => n > 1,
};

/**
 * Changes a cluster for the view, and runs its clock until each change is in force. It only creates
 * objects and deletes those that it created, so a failure or a reload cannot damage the user's.
 */
export class TrafficDriver {
  #choice: Choice = { service: '', client: '' };
  /** What is sent instead of a request to the chosen Service's name. */
  call: Call | undefined;
  /** The root of the last request that was sent. */
  lastRoot = 0;
  /** The request to draw when the view opens, instead of the newest. */
  wanted: WantedRequest | undefined;
  readonly #port: Port;

  constructor(port: Port) {
    this.#port = port;
  }

  get choice(): Choice {
    return this.#choice;
  }

  set choice(choice: Choice) {
    this.#choice = choice;
  }

  parties(): Promise<Parties> {
    return this.#port.order({ ask: 'parties', ...this.choice, anyNode: this.call !== undefined });
  }

  /** Returns the rules and backends that the next request would meet. */
  setting(parties: Parties): Promise<PathSetting | undefined> {
    return this.#port.order({ ask: 'restingPath', of: questionOf(parties) });
  }

  /** Adds a Service with backends and a client, under names that are free. */
  async addExample(): Promise<void> {
    const service = await this.#freeName('web', 'default', ['Service', 'Deployment']);
    await this.#createAll(exampleService(service), 'default');
    this.choice = { service: `default/${service}`, client: '' };
    await this.#until('notReady', (p) => p.target?.ready === BACKENDS);
    await this.addClient();
  }

  /** Adds a client in the namespace of the Service. It prefers the node of the first rule's Pod. */
  async addClient(): Promise<void> {
    this.call = undefined;
    const parties = await this.parties();
    const namespace = parties.target?.namespace ?? 'default';
    const backends = (await this.setting(parties))?.backends ?? [];
    const [lowest] = backends.toSorted((a, b) => (a.address < b.address ? -1 : 1));
    const name = await this.#freeName('client', namespace, ['Pod']);
    await this.#createAll([clientPod(name, lowest?.node.name)], namespace);
    this.choice = { ...this.choice, client: `${namespace}/${name}` };
    await this.#until('notReady', (p) => p.client === this.choice.client);
  }

  /** Switches all nodes. */
  async setMode(mode: Dataplane, scheduler?: IpvsScheduler): Promise<void> {
    const order = proxyModeOrder(mode, scheduler ? { scheduler } : {});
    await this.#port.order(order).catch((error: Error & { code?: string }) => {
      throw error.code === 'NotSwitched' ? new Obstacle('notSwitched', error.message) : error;
    });
    await this.settle();
  }

  /** Switches the way between all nodes. */
  async setPodNetwork(backend: PodNetworkBackend): Promise<void> {
    await this.#port.order({ ask: 'command', command: { do: 'podNetwork', backend } });
  }

  /** Runs the clock until the Service has a ready endpoint. */
  awaitEndpoints(): Promise<void> {
    return this.#until('notReady', (p) => (p.target?.ready ?? 0) > 0);
  }

  /** Replaces the open case by another. After a failure none is open. */
  async enter(id: AddingCase): Promise<void> {
    await this.leave();
    const { target, client } = await this.parties();
    if (!target) return;
    if (!isFromOutside(id) && client === OUTSIDE_CLIENT) await this.#usePodClient();
    const { service, owned, ready } = caseObjects(id, target);
    const { name, uid } = await this.#create(service, target.namespace);
    const ownerReferences = [{ apiVersion: 'v1', kind: 'Service', name, uid }];
    const hasAddress = (p: Parties): boolean =>
      !id.startsWith('balancer') || p.target?.balancerIP !== '';
    try {
      for (const o of owned)
        await this.#create(
          { ...o, metadata: { ...o.metadata, ownerReferences } },
          target.namespace,
        );
      await this.#until('caseNotReady', (p) => (p.target?.ready ?? 0) >= ready && hasAddress(p));
    } catch (error) {
      if (error instanceof Obstacle) await this.leave();
      throw error;
    }
  }

  /** Deletes the Service of the open case. The garbage collector deletes its other objects. */
  async leave(): Promise<void> {
    this.call = undefined;
    const { target, service } = await this.parties();
    if (!target?.case) return;
    this.choice = { ...this.choice, service };
    const path = pathOf('Service', target.namespace, target.name);
    const response = await this.#port.request({ method: 'DELETE', path });
    if (response.code !== 200) throw refusal(response);
    await this.#until('stays', (p) => p.target?.name !== target.name);
    // The Pods have a grace period of 1 s.
    await this.#port.order({ ask: 'advance', us: 3 * STEP_MAX_US });
  }

  /** Sends one request and runs the clock until it has ended. */
  async send(): Promise<WholeRequest> {
    if (this.call && (await this.#hasEnded(this.call.from))) this.call = undefined;
    const { from, address, url } = this.call ?? callOf(await this.parties());
    const target = url ? ['-k', '--connect-to', `::${address}`, url] : [`http://${address}/`];
    const command = ['curl', '-sS', '-m', String(CURL_SECONDS), ...target];
    const { order } = this.#port;
    const root = await order({ ask: 'command', command: { do: 'traffic', from, command } });
    this.lastRoot = root;
    await this.#wait('noPath', async () => (await order({ ask: 'traffic', root })) !== undefined);
    const [request] = await order({ ask: 'wholeRequests', root });
    if (request) return request;
    throw new Obstacle('noPath', (await order({ ask: 'traffic', root }))?.stderr.trim());
  }

  /** Waits for the rules, and sends requests until one shows what the open case is about, or else is wanted. */
  async demonstrate(
    isWanted?: (request: WholeRequest) => boolean,
  ): Promise<readonly WholeRequest[]> {
    await this.settle();
    const shows = SHOWS[(await this.parties()).target?.case ?? ''];
    const requests = [await this.send()];
    const isLast = (request: WholeRequest): boolean =>
      !request.path || (shows?.(request.path, requests.length) ?? isWanted?.(request) ?? true);
    while (!isLast(requests.at(-1)!) && requests.length < TRIES_MAX)
      requests.push(await this.send());
    return requests;
  }

  /** Runs the clock until the rules on the client's node are up to date. */
  async settle(): Promise<void> {
    await this.#port.order({ ask: 'advance', us: WATCH_US });
    await this.awaitRules();
  }

  /** Runs the clock while the kube-proxy or agent of the client's node has changes to write. */
  awaitRules(): Promise<void> {
    return this.#until('noRules', (p) => p.synced);
  }

  /** A client outside cannot call a ClusterIP. */
  async #usePodClient(): Promise<void> {
    this.choice = { ...this.choice, client: '' };
    if ((await this.parties()).client === OUTSIDE_CLIENT) await this.addClient();
  }

  /** The Pod of `kubectl run --rm` is gone before its request can be repeated. */
  async #hasEnded(client: TrafficFrom): Promise<boolean> {
    if (client.at !== 'pod') return false;
    const pod = await this.#port.order({ ask: 'object', key: `Pod/${client.name}` });
    if (!pod || pod.history[0]?.change === 'DELETED') return true;
    return ['Succeeded', 'Failed'].includes((pod.object as Pod).status?.phase ?? '');
  }

  async #freeName(base: string, namespace: string, kinds: readonly Manifest['kind'][]) {
    for (let n = 1; ; n++) {
      const name = n === 1 ? base : `${base}-${n}`;
      let taken = false;
      for (const kind of kinds) {
        const path = pathOf(kind, namespace, name);
        const response = await this.#port.request({ method: 'GET', path });
        if (response.code !== 200 && response.code !== 404) throw refusal(response);
        taken ||= response.code === 200;
      }
      if (!taken) return name;
    }
  }

  async #create(body: Manifest, namespace: string): Promise<{ name: string; uid: string }> {
    const headers = { 'content-type': 'application/json' };
    const path = pathOf(body.kind, namespace);
    const response = await this.#port.request({ method: 'POST', path, headers, body });
    if (response.code !== 201) throw refusal(response);
    return (response.body as { metadata: { name: string; uid: string } }).metadata;
  }

  /** Creates all objects or none. */
  async #createAll(all: readonly Manifest[], namespace: string): Promise<void> {
    const created: string[] = [];
    try {
      for (const o of all)
        created.push(pathOf(o.kind, namespace, (await this.#create(o, namespace)).name));
    } catch (error) {
      for (const path of created) await this.#port.request({ method: 'DELETE', path });
      throw error;
    }
  }

  #until(reason: Obstacle['reason'], test: (parties: Parties) => boolean): Promise<void> {
    return this.#wait(reason, async () => test(await this.parties()));
  }

  async #wait(reason: Obstacle['reason'], isOver: () => Promise<boolean>): Promise<void> {
    let step = FIRST_STEP_US;
    for (let waited = 0; !(await isOver()); waited += step) {
      if (waited > PATIENCE_US) throw new Obstacle(reason);
      step = Math.min(2 * step, STEP_MAX_US);
      await this.#port.order({ ask: 'advance', us: step });
    }
  }
}
