import type { ContainerStatus } from '../api/core/pod/containerFields.ts';
import type { Pod } from '../api/core/pod/fields.ts';
import type { ApiResponse, ExecResult, KubeletCall, KubeletReply } from '../api/Request.ts';
import type { Actor, Part } from '../sim/Actor.ts';
import { parseRfc3339, rfc3339Micro } from '../sim/rfc3339.ts';
import type { SimEvent } from '../sim/SimEvent.ts';
import type { StepsOf } from '../sim/Steps.ts';
import { SECOND } from '../sim/time.ts';
import { CriClient } from './CriClient.ts';
import type { CriAnswer } from '../runtime/Cri.ts';
import type { LogLine } from '../runtime/containerLog.ts';
import { LINES_MAX, lineText } from '../runtime/containerLog.ts';
import type { Finished } from '../network/client/NetClients.ts';
import type { Fetching } from './podHttp.ts';
import { fetchFromPod, fetchResult } from './podHttp.ts';
import type { StatsSources } from '../runtime/usage/nodeStats.ts';
import { nodeStats } from '../runtime/usage/nodeStats.ts';
import { statsResponse } from './statsEndpoints.ts';
import { isDaemon } from '../runtime/daemons.ts';
import { dialError } from '../api/runtimeEndpoint.ts';

/** The part of the container runtime that the server reads. */
interface ContainerLogs {
  /** Returns undefined when the container does not exist. */
  container(id: string): unknown;
  readonly socket?: { readonly isOpen: boolean };
  readonly processes: { logOf(id: string): readonly LogLine[]; isLogCut(id: string): boolean };
  /** Is absent in the replay of recorded logs. */
  readonly statics?: { logOf(id: string): readonly LogLine[] | undefined };
}

/** The server's dependencies in the kubelet. */
export interface KubeletServerOptions {
  readonly runtime: () => ContainerLogs;
  /** These two are absent in the replay of recorded logs. */
  readonly stats?: () => StatsSources;
  readonly componentLog?: ((process: Actor, startedAt: number) => readonly LogLine[]) | undefined;
  readonly podOf: (uid: string) => Pod | undefined;
  readonly statusOf: (uid: string, container: string) => ContainerStatus | undefined;
}

/** Warning header for a request of log lines that were already discarded. */
const CUT = `299 - "not modelled: more than the newest ${LINES_MAX} lines of a container's log"`;

function refusal(message: string): ApiResponse {
  const reason = 'BadRequest';
  const status = { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Failure' };
  return { code: 400, body: { ...status, message, reason, code: 400 } };
}

function internalError(message: string): ApiResponse {
  const reason = 'InternalError';
  const status = { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Failure' };
  const text = `Internal error occurred: ${message}`;
  return { code: 500, body: { ...status, message: text, reason, code: 500 } };
}

function ranAnswer(a: CriAnswer<KubeletCall>): ApiResponse {
  if (a.error !== undefined) {
    return internalError(`error executing command in container: ${a.error}`);
  }
  const { stdout = '', stderr = '', exitCode = 0 } = { ...a, ...a.streams };
  if (a.data.input || (a.streams && a.streams.exitCode === undefined)) {
    const ended = { session: '', stdout, stderr, chunks: [], waitsForInput: false, exitCode };
    return { code: 101, body: a.streams ?? ended };
  }
  return { code: 101, body: { stdout, stderr, exitCode } satisfies ExecResult };
}

/** Returns the id of the container whose log is requested, or an error response. */
function containerId(
  pod: string,
  name: string,
  s: ContainerStatus | undefined,
  previous: boolean,
): string | ApiResponse {
  const what = `container "${name}" in pod "${pod}"`;
  if (!s) return refusal(`${what} is not available`);
  const last = s.lastState?.terminated?.containerID;
  const idOf = (id: string | undefined): string => (id ?? '').replace('containerd://', '');
  if (previous) {
    return last ? idOf(last) : refusal(`previous terminated ${what} not found`);
  }
  if (s.state?.running) return idOf(s.containerID);
  if (s.state?.terminated) {
    const id = s.state.terminated.containerID ?? last;
    return id ? idOf(id) : refusal(`${what} is terminated`);
  }
  if (s.lastState?.terminated) return last ? idOf(last) : refusal(`${what} is terminated`);
  const reason = s.state?.waiting?.reason ?? '';
  const texts: Readonly<Record<string, string>> = {
    ErrImagePull: "image can't be pulled",
    ImagePullBackOff: 'trying and failing to pull image',
  };
  return refusal(`${what} is waiting to start: ${texts[reason] ?? reason}`);
}

/** Returns the log lines that a query selects. */
function chosen(
  lines: readonly LogLine[],
  of: (name: string) => string,
  now: number,
): readonly LogLine[] {
  const seconds = Number(of('sinceSeconds'));
  const since = seconds > 0 ? now - seconds * SECOND : (parseRfc3339(of('sinceTime')) ?? 0);
  const recent = lines.filter((l) => l.at >= since);
  const tail = of('tailLines');
  if (tail === '') return recent;
  return Number(tail) === 0 ? [] : recent.slice(-Number(tail));
}

declare module '../sim/Steps.ts' {
  interface Steps extends StepsOf<'server', KubeletServer> {}
}

/**
 * The kubelet's server for container logs and exec. Clients follow a log by polling.
 * Models: pkg/kubelet/server getContainerLogs, kubelet_pods.go validateContainerLogStatus
 */
export class KubeletServer implements Part {
  readonly state = {};
  readonly handlers = {
    logs: (c: KubeletCall) => this.#reply(c, this.#read(c)),
    exec: (c: KubeletCall) => this.#exec(c, false),
    attach: (c: KubeletCall) => this.#exec(c, true),
    forward: (c: KubeletCall) => this.#fetch(c),
    stats: (c: KubeletCall) =>
      this.#reply(c, statsResponse(c.path!, this.#options.stats!(), this.#actor.now)),
    scrape: (id: string, { from }: SimEvent) => {
      const stats = nodeStats(this.#options.stats!(), this.#actor.now);
      this.#actor.send(this.#actor.sim.actor(from), 'containerd.scraped', { id, stats });
    },
    fetched: (f: Finished<Fetching>) => this.#reply(...fetchResult(f)),
    ran: (a: CriAnswer<KubeletCall>) => this.#reply(a.data, ranAnswer(a)),
  };
  readonly #cri: CriClient;
  readonly #actor: Actor;
  readonly #options: KubeletServerOptions;

  constructor(actor: Actor, options: KubeletServerOptions) {
    this.#actor = actor;
    this.#options = options;
    this.#cri = new CriClient(actor);
    actor.addPart('server', this);
  }

  #reply(c: KubeletCall, response: ApiResponse): void {
    const reply: KubeletReply = { id: c.id, response };
    const client = this.#actor.sim.actor(c.client);
    this.#actor.send(client, 'kubeletClient.response', reply);
  }

  /** Models: pkg/kubelet/kubelet_pods.go GetExec, kuberuntime_container.go RunInContainer */
  #exec(c: KubeletCall, attach: boolean): void {
    const status = this.#options.statusOf(c.uid, c.container) ?? c.status;
    const { uid: podUid, command = [], input = attach ? {} : undefined } = c;
    if (!status?.state?.running && input?.session === undefined && !input?.replay) {
      this.#reply(c, internalError(`container not found ("${c.container}")`));
      return;
    }
    const isOn = (name: string): boolean => /^(true|1)$/i.test(String(c.query[name]));
    const client = { podUid, attach, stdin: isOn('stdin'), tty: isOn('tty'), input };
    const id = (status?.containerID ?? '').replace('containerd://', '');
    this.#cri.ask({ call: 'exec', id, command, timeoutUs: 0, client }, 'server.ran', c);
  }

  #fetch(c: KubeletCall): void {
    const hostNetwork = this.#options.podOf(c.uid)?.spec?.hostNetwork === true;
    const error = fetchFromPod(this.#actor, c, hostNetwork);
    if (error) this.#reply(c, error);
  }

  /** Returns the log of a container that represents a process of the simulation. */
  #componentLog({ name, state }: ContainerStatus): readonly LogLine[] | undefined {
    const process = this.#actor.sim.find(`${this.#actor.machine}/${name}`);
    const startedAt = parseRfc3339((state?.running ?? state?.terminated)?.startedAt ?? '');
    return process && this.#options.componentLog?.(process, startedAt ?? this.#actor.now);
  }

  #read(c: KubeletCall): ApiResponse {
    const of = (name: string): string => {
      const v = c.query[name];
      return typeof v === 'string' ? v : (v?.[0] ?? '');
    };
    const pod =
      this.#options.podOf(c.uid)?.metadata?.name ?? `${c.container}-${this.#actor.machine}`;
    const status = this.#options.statusOf(c.uid, c.container) ?? c.status;
    const id = containerId(pod, c.container, status, of('previous') === 'true');
    if (typeof id !== 'string') return id;
    const runtime = this.#options.runtime();
    if (runtime.socket?.isOpen === false)
      return { code: 200, body: `rpc error: code = Unavailable desc = ${dialError()}` };
    const written = runtime.container(id)
      ? runtime.processes.logOf(id)
      : runtime.statics?.logOf(id);
    const isComponent =
      isDaemon(status?.image ?? '') && written?.every((l) => l.text.startsWith('not modelled'));
    if (isComponent && of('previous') === 'true')
      return { code: 200, body: `not modelled: the previous log of ${c.container}\n` };
    const lines = isComponent ? [...(this.#componentLog(status!) ?? []), ...written!] : written;
    if (!lines)
      return { code: 200, body: `unable to retrieve container logs for containerd://${id}` };
    const stamps = of('timestamps') === 'true';
    const wanted = chosen(lines, of, this.#actor.now);
    const tail = of('tailLines');
    const all = wanted.length === lines.length && Number(tail || Infinity) > lines.length;
    const headers = all && runtime.processes.isLogCut(id) ? { headers: { Warning: CUT } } : {};
    const text = wanted
      .map(
        (l, i) =>
          `${stamps && !wanted[i - 1]?.partial ? `${rfc3339Micro(l.at)} ` : ''}${lineText(l)}`,
      )
      .join('');
    const limit = Number(of('limitBytes'));
    return { code: 200, ...headers, body: limit > 0 ? text.slice(0, limit) : text };
  }
}
