import { goQuote } from '../go/goQuote.ts';
import { API_PORT } from '../api/kubeconfig/clusterEndpoint.ts';
import type { Kubeconfig } from '../api/kubeconfig/loadKubeconfig.ts';
import type { ServerAccess, ServerError } from '../api/kubeconfig/reachServer.ts';
import { reachServer } from '../api/kubeconfig/reachServer.ts';
import type { ApiResponse, UserInfo } from '../api/Request.ts';
import type { Actor } from '../sim/Actor.ts';
import { MINUTE } from '../sim/time.ts';
import { klog } from '../startup/klog.ts';
import type { ServingSocket } from '../startup/OwnContainer.ts';
import { ownContainer } from '../startup/OwnContainer.ts';
import type { FailureCause } from '../startup/ProgramFailure.ts';
import { listensAt } from '../startup/ServerStart.ts';
import type { ApiClientOptions } from './ApiClient.ts';
import { Informer } from './Informer.ts';
import { goTypeAt } from './listedCollection.ts';
import type { Election } from './start/Election.ts';
import { isUnverified, presenting, verifyError } from '../api/certificates/goVerify.ts';
import { CLUSTER_CA, YEAR_US } from '../api/certificates/placeholders.ts';
import { placeholderCertificate } from '../api/certificates/readPem.ts';

/** An API server as its clients see it. */
type Server = Actor & {
  readonly ip: string;
  readonly socket: ServingSocket;
  readonly isBackend: boolean;
};

/** The state of a `ComponentConnection`. */
export interface ConnectionState {
  readonly election: Election;
  /** Null represents the one that kubeadm has written. */
  kubeconfig: Kubeconfig | null;
  /** The part whose request has failed last. */
  trouble: { readonly part: string; readonly at: number } | null;
}

const REFLECTOR = 'reflector="k8s.io/client-go/informers/factory.go:161"';

/**
 * The connection of kube-scheduler or kube-controller-manager to the API: the server and identity
 * that its kubeconfig leads to, and the lines and the failure record for requests that fail.
 */
export class ComponentConnection implements ApiClientOptions {
  readonly userAgent: string;
  readonly #actor: Actor;
  readonly #own: () => Server;
  readonly #state: () => ConnectionState;
  readonly #user: UserInfo;

  /** `servers` returns the API server on the same machine. */
  constructor(actor: Actor, servers: () => readonly Actor[], state: () => ConnectionState) {
    this.#actor = actor;
    this.#own = () => servers()[0] as Server;
    this.#state = state;
    this.userAgent = actor.program;
    this.#user = { username: `system:${this.userAgent}`, groups: ['system:authenticated'] };
  }

  /** The address of the machine. */
  get ip(): string {
    return this.#own().ip;
  }

  get user(): UserInfo {
    const route = this.#route();
    const user = 'error' in route ? undefined : route.user;
    if (!user || user.username === this.#user.username) return this.#user;
    const isKnown = user.username !== 'system:anonymous';
    return isKnown ? { ...user, groups: [...user.groups, 'system:authenticated'] } : user;
  }

  servers(): readonly Actor[] {
    const route = this.#route();
    if ('error' in route) return [];
    if (route.machine === undefined) return this.#all().filter((s) => s.isBackend);
    return [this.#serverAt(route.machine)!];
  }

  host(): string | undefined {
    const { host = this.ip, skipsVerification } = this.#state().kubeconfig ?? {};
    return skipsVerification ? undefined : host;
  }

  /** Presents a certificate that the server will refuse. */
  headers(): Readonly<Record<string, string>> | undefined {
    const { kubeconfig } = this.#state();
    const { now, sim } = this.#actor;
    if (!kubeconfig) {
      const until = sim.epoch + YEAR_US;
      return now > until ? presenting({ key: '', issuer: CLUSTER_CA, until }) : undefined;
    }
    const { certificate } = kubeconfig;
    const isRefused = certificate && verifyError(placeholderCertificate(certificate), now);
    return isRefused ? presenting(certificate) : undefined;
  }

  onAnswer(step: string, response: ApiResponse): void {
    const { code } = response;
    const state = this.#state();
    const hasFailed = code === 0 || code === 401 || code === 403;
    if (!hasFailed && !state.trouble) return;
    const part = step.slice(0, step.lastIndexOf('.'));
    if (hasFailed) return this.#report(part, step.slice(part.length + 1), response);
    if (code >= 400 && code !== 404 && code !== 409) return undefined;
    if (part !== state.trouble!.part && this.#actor.now < state.trouble!.at + MINUTE)
      return undefined;
    state.trouble = null;
    return ownContainer(this.#actor)?.recover();
  }

  #all(): readonly Server[] {
    return this.#actor.sim.actors.filter((a) => a.name.endsWith('/kube-apiserver')) as Server[];
  }

  #serverAt(host: string): Server | undefined {
    const isIt = (s: Server): boolean => s.machine === host || s.ip === host;
    return isIt(this.#own()) ? this.#own() : this.#all().find(isIt);
  }

  #route(): ServerAccess | ServerError {
    const { kubeconfig } = this.#state();
    const { machine, now } = this.#actor;
    if (kubeconfig) {
      const find = (host: string) => {
        const { machine: name = '', ip = '', socket } = this.#serverAt(host) ?? {};
        return socket && { name, ip, apiPort: socket.port };
      };
      // The server judges the certificate; see `headers`.
      const own = this.headers() ? { ...kubeconfig, certificate: undefined } : kubeconfig;
      return reachServer(own, machine, find, now);
    }
    const { socket, ip } = this.#own();
    if (listensAt(socket, { host: ip, port: API_PORT }, ip)) return { machine, user: undefined };
    return { stage: 'dial', error: this.#refusal(), path: '' };
  }

  #refusal(): string {
    const { host = this.ip, port = API_PORT } = this.#state().kubeconfig ?? {};
    return `dial tcp ${host}:${port}: connect: connection refused`;
  }

  /** Returns the error of a request to a path, as client-go words it, and its cause. */
  #errorOf(
    { code, body }: ApiResponse,
    request: string,
  ): readonly [string, Omit<FailureCause, 'log'>] {
    if (code === 401) {
      const { path: file, certificateLine: line } = this.#state().kubeconfig ?? {};
      const isOwn = file && this.headers();
      return [
        'Unauthorized',
        { kind: 'certificate', ...(isOwn && { source: { file, ...(line && { line }) } }) },
      ];
    }
    if (code === 403) return [(body as { readonly message: string }).message, { kind: 'rights' }];
    const server = this.#state().kubeconfig?.server ?? `https://${this.ip}:${API_PORT}`;
    const call = `${request.replace(' ', ` "${server}`)}": `;
    if (isUnverified(body)) return [call + body, { kind: 'dependency' }];
    const route = this.#route();
    if (!('error' in route) || route.path === '') {
      const error = body === 'timeout' ? 'context deadline exceeded' : this.#refusal();
      return [call + error, { kind: 'dependency' }];
    }
    const { stage, error, path: file, line } = route;
    const source = { file, ...(line && { line }) };
    if (stage !== 'dial')
      return [stage === 'tls' ? call + error : error, { kind: 'certificate', source }];
    return [call + error, { kind: 'address', setting: 'server', value: server, source }];
  }

  /** Returns a request of a part, and the place and wording of the line for its error. */
  #wordingOf(part: string, handler: string): readonly [string, string, (error: string) => string] {
    const err = (error: string): string => `err=${goQuote(error)}`;
    const informer = this.#actor.parts.get(part);
    if (informer instanceof Informer) {
      const { path } = informer.options;
      const type = goTypeAt(path);
      const line = (error: string): string =>
        `"Failed to watch" ${err(`failed to list ${type}: ${error}`)} logger="UnhandledError" ${REFLECTOR} type="${type}"`;
      return [`Get ${path}?limit=500&resourceVersion=0`, 'reflector.go:227', line];
    }
    if (part === 'elector') {
      const { namespace, lease } = this.#state().election;
      const path = `/apis/coordination.k8s.io/v1/namespaces/${namespace}/leases/${lease}?timeout=5s`;
      const line = (what: string) => (error: string) =>
        `"${what}" ${err(error)} lock="${namespace}/${lease}"`;
      return handler === 'got'
        ? [`Get ${path}`, 'leaderelection.go:461', line('Error retrieving lease lock')]
        : [`Put ${path}`, 'leaderelection.go:497', line('Failed to update lease')];
    }
    if (handler !== 'bound')
      return [
        '',
        'runtime.go:221',
        (error) => `"Unhandled Error" ${err(error)} logger="UnhandledError"`,
      ];
    const bind = 'running Bind plugin "DefaultBinder": ';
    return [
      '',
      'schedule_one.go:1243',
      (error) => `"Error scheduling pod; retrying" ${err(bind + error)}`,
    ];
  }

  /** Without an answer only the Lease and the lists are logged; a refusal by admission is no failure. */
  #report(part: string, handler: string, response: ApiResponse): void {
    const container = ownContainer(this.#actor);
    if (!container || (!/^(?:listed|got|bound|answered)$/.test(handler) && part !== 'elector'))
      return;
    const [request, source, line] = this.#wordingOf(part, handler);
    if (request === '' && response.code === 0) return;
    const [error, cause] = this.#errorOf(response, request);
    if (response.code === 403 && !error.includes(' cannot ')) return;
    const { now } = this.#actor;
    this.#state().trouble = { part, at: now };
    container.cripple({ ...cause, log: klog('E', now, source, line(error)) });
  }
}
