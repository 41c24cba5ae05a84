import type { Answer, ApiClient } from '../../client/ApiClient.ts';
import { goTypeAt, listedCollection } from '../../client/listedCollection.ts';
import { API_SERVICE_TIMEOUT, lacksServices } from '../../network/kernel/lacksServices.ts';
import type { Actor, Part } from '../../sim/Actor.ts';
import type { StepsOf } from '../../sim/Steps.ts';
import { SECOND } from '../../sim/time.ts';
import type { AddonContainer } from '../../startup/OwnContainer.ts';
import type { DnsInformers } from './ClusterZone.ts';
import type { Instances } from './Instances.ts';

const WATCH_FAILED = '[ERROR] plugin/kubernetes: Failed to watch: ';
const REFUSED = 'dial tcp 10.96.0.1:443: connect: connection refused';

/** Containers that start within this time share the first lists of their process. */
const TOGETHER_US = 5 * SECOND;
const RETRY_US = 10 * SECOND;

interface Check {
  readonly podUid: string;
  readonly path: string;
}

declare module '../../sim/Steps.ts' {
  interface Steps extends StepsOf<'access', ApiAccess> {}
}

/**
 * Whether each container of CoreDNS could list the cluster's objects. The containers of a machine
 * share their informers, so one that starts later tries the lists itself.
 */
export class ApiAccess implements Part {
  readonly mayBeAbsent = true;
  readonly state = {
    startedAt: 0,
    /** A list of the informers has failed before they were synced. */
    hasFailed: false,
    /** The lists that are refused to later containers. */
    refused: [] as readonly Check[],
  };
  readonly handlers = {
    check: (check: Check) => this.#check(check),
    checked: (a: Answer<Check>) => this.#checked(a),
  };
  readonly #actor: Actor;
  readonly #api: ApiClient;
  readonly #informers: DnsInformers;
  readonly #instances: Instances;

  constructor(actor: Actor, api: ApiClient, informers: DnsInformers, instances: Instances) {
    this.#actor = actor;
    this.#api = api;
    this.#informers = informers;
    this.#instances = instances;
    actor.addPart('access', this);
    for (const informer of this.#all) informer.onSynced(() => this.#onSynced());
  }

  get #all() {
    const { services, slices, namespaces } = this.#informers;
    return [services, slices, namespaces];
  }

  get #isSynced(): boolean {
    const { services, slices, namespaces } = this.#informers;
    return services.synced && slices.synced && namespaces.synced;
  }

  onStart(): void {
    Object.assign(this.state, { startedAt: this.#actor.now, hasFailed: false, refused: [] });
  }

  onContainerStart({ podUid }: AddonContainer): void {
    this.state.refused = this.state.refused.filter((c) => c.podUid !== podUid);
    if (!this.#isSynced || this.#actor.now < this.state.startedAt + TOGETHER_US) return;
    for (const { options } of this.#all) this.#check({ podUid, path: options.path });
  }

  /** Returns the informers, if they are a container's to use. */
  informersOf(podUid: string): DnsInformers | undefined {
    return this.#isSynced && this.isReady(podUid) ? this.#informers : undefined;
  }

  /** The first lists take less time than a probe, so only one that has failed or must fail counts. */
  isReady(podUid: string): boolean {
    if (!this.#isSynced && lacksServices(this.#actor)) return false;
    return !this.state.hasFailed && !this.state.refused.some((c) => c.podUid === podUid);
  }

  onAnswer(step: string, response: Answer['response']): void {
    const list = response.code !== 200 && !this.#isSynced && listedCollection(this.#actor, step);
    if (!list && response.code === 403 && step !== 'access.checked') {
      const { message } = response.body as { readonly message: string };
      for (const container of this.#instances.containers) container.log(WATCH_FAILED + message);
    }
    if (!list) return;
    this.state.hasFailed = true;
    for (const container of this.#instances.containers)
      this.#report(container, list.path, response);
  }

  #onSynced(): void {
    if (!this.state.hasFailed || !this.#isSynced) return;
    this.state.hasFailed = false;
    for (const container of this.#instances.containers) container.recover();
  }

  #check(check: Check): void {
    const request = { method: 'GET', path: check.path, query: { limit: '1' } };
    this.#api.request(request, 'access.checked', check);
  }

  #checked({ response, data }: Answer<Check>): void {
    const { podUid, path } = data;
    const container = this.#instances.containerOf(podUid);
    const wasReady = this.isReady(podUid);
    const others = this.state.refused.filter((c) => c.podUid !== podUid || c.path !== path);
    const isRefused = container !== undefined && response.code === 403;
    this.state.refused = isRefused ? [...others, data] : others;
    if (isRefused) {
      this.#report(container, path, response);
      this.#actor.after(RETRY_US, 'access.check', data);
    } else if (!wasReady && this.isReady(podUid)) container?.recover();
  }

  #report(container: AddonContainer, path: string, { code, body }: Answer['response']): void {
    const url = `https://10.96.0.1:443${path}?limit=500&resourceVersion=0`;
    const dialError = lacksServices(this.#actor) ? API_SERVICE_TIMEOUT : REFUSED;
    const error =
      code === 0 ? `Get "${url}": ${dialError}` : (body as { readonly message?: string }).message;
    const log = `${WATCH_FAILED}failed to list ${goTypeAt(path)}: ${error}`;
    container.cripple({ kind: code === 403 ? 'rights' : 'dependency', log });
  }
}
