import { ASSUMED, ASSUMED_FILE, STAND_IN_NOTE } from '../../api/core/pod/standIn.ts';
import type { KernelRequest } from '../../network/client/NetRequest.ts';
import type { Listening } from '../../network/client/tools/NetAccess.ts';
import { resolverConfig } from '../../network/dns/ResolverConfig.ts';
import type { KernelActor } from '../../network/kernel/KernelActor.ts';
import type { LoadRequest } from '../../network/load/parseFortio.ts';
import { isOwn } from '../../network/path/ownAddresses.ts';
import type { HttpRequestLine } from '../../network/sockets/PodServers.ts';
import type { FileSystem } from '../../shell/FileSystem.ts';
import { baseName } from '../../shell/paths.ts';
import { System } from '../../shell/system/System.ts';
import type { PidNamespace, Stream, SystemHost } from '../../shell/SystemHost.ts';
import type { Tool } from '../../shell/Tool.ts';
import { ToolError } from '../../shell/ToolError.ts';
import type { Actor } from '../../sim/Actor.ts';
import type { Command, Launch, ProgramHost } from '../programs/Program.ts';
import type { Output } from '../containerLog.ts';
import { LINES_MAX } from '../containerLog.ts';
import type { ExecCall } from '../Cri.ts';
import type { NetworkNamespace } from '../../network/interfaces/NetworkNamespace.ts';
import { networkNamespace } from '../networkNamespace.ts';
import type { Programs } from '../Programs.ts';
import type { RuntimeProcesses } from './pidNamespace.ts';
import { CGROUP_ROOT, oomScoreAdjustment } from '../usage/cgroupFiles.ts';
import { mountAt } from '../programs/mountAt.ts';
import { mayBeInImage } from '../unknownFiles.ts';
import { privilegeLines } from './capabilities.ts';
import type { Container } from './Container.ts';
import type { ContainerSystemState } from './ContainerSystemState.ts';
import { containerTool, containerToolNames, simulatedTool } from './containerTools.ts';
import { usesBusybox } from './imageTools.ts';
import type { Sessions } from './Sessions.ts';
import { pidNamespaceOf } from './pidNamespace.ts';
import { fileNode } from '../../shell/fileNodes.ts';
import type { MachineResources } from './machineSize.ts';
import { sizeFiles } from './machineSize.ts';
import { sysctlFiles } from '../../shell/kernelParameters.ts';
import { currentLabel, deniesWrite } from '../appArmor.ts';
import type { Then } from '../../network/client/Then.ts';
import { deviceFiles } from '../../network/interfaces/deviceFiles.ts';
import { beginShutdown } from '../stop/shutdown.ts';
import type { StopHandler } from '../stop/StopHandler.ts';
import type { FailureReason } from '../../sim/FailureReason.ts';
import { LARGE_BYTES } from '../../sim/sizeInMemory.ts';

/** The parts of the runtime that a container's processes use. */
export interface ProcessRuntime {
  readonly actor: Actor;
  readonly runtime: RuntimeProcesses & {
    readonly programs: Programs;
    readonly cgroups: MachineResources;
  };
  readonly sessions: Sessions;
}

/** containerd splits longer lines of a log. */
const LINE_MAX = 16_384;

/** NotModelled events of one container. */
const REPORTS_MAX = 8;

/** Lists the tools that a package manager has added. As a file it becomes part of a built image. */
const INSTALLED = '/lib/installed-tools';

const RANDOM_RANGE = 1 << 30;

/** Connects the processes of one container to its files, log, network and sessions, for one run. */
export class ContainerHost implements SystemHost, Container {
  readonly system: System;
  readonly facts: ProgramHost;
  readonly fs: FileSystem;
  readonly hostname: string;
  readonly busybox: boolean;
  readonly pidNamespace: PidNamespace | undefined;
  readonly virtualTime = true;
  /** New lines for the log. */
  readonly lines: Output[] = [];
  /** Sessions that have written too much. */
  readonly flooded = new Set<number>();
  state: ContainerSystemState;
  /** The exit code of process 1. */
  exitCode: number | undefined;
  /** Why process 1 has failed. */
  failure: FailureReason | undefined;
  readonly #id: string;
  readonly #parts: ProcessRuntime;
  readonly #tools = new Map<string, Tool | undefined>();

  constructor(parts: ProcessRuntime, id: string, state: ContainerSystemState) {
    this.#parts = parts;
    this.#id = id;
    this.pidNamespace = pidNamespaceOf(parts.runtime, id, state);
    this.state = this.pidNamespace ? { ...state, mainPid: this.pidNamespace.mainPid } : state;
    this.facts = parts.runtime.programs.hostOf(id);
    this.fs = this.facts.fs;
    this.hostname = this.facts.hostname;
    this.busybox = usesBusybox(this.facts.image);
    this.system = new System(this, state.system);
  }

  get installed(): readonly string[] {
    return (
      this.#parts.runtime.files.text(this.#id, INSTALLED).match(/\S+/g) ??
      this.state.installed ??
      []
    );
  }

  get shIsBash(): boolean {
    return ['rhel', 'unknown'].includes(this.facts.image.base);
  }

  get privileged(): boolean {
    return this.facts.spec.security?.privileged === true;
  }

  now(): number {
    return this.#parts.actor.now;
  }

  random(): number {
    return this.#parts.actor.prng.int(RANDOM_RANGE) / RANDOM_RANGE;
  }

  tool(name: string): Tool | undefined {
    if (!this.#tools.has(name)) this.#tools.set(name, containerTool(this, name));
    return this.#tools.get(name);
  }

  toolNames(): readonly string[] {
    return containerToolNames(this);
  }

  kernelFiles(): Readonly<Record<string, string>> {
    const { runtime } = this.#parts;
    const { spec, ip } = this.facts;
    const kernel = this.#kernelActor();
    const cgroup = Object.entries(runtime.cgroups.files(this.#id));
    const last = Math.ceil(runtime.cgroups.cores) - 1;
    const cpus = last === 0 ? '0\n' : `0-${last}\n`;
    return {
      ...Object.fromEntries(cgroup.map(([name, text]) => [`${CGROUP_ROOT}/${name}`, text])),
      [`${CGROUP_ROOT}/cpuset.cpus.effective`]: cpus,
      ...sizeFiles(runtime.cgroups),
      ...sysctlFiles(spec.sysctls),
      ...(kernel && deviceFiles(kernel.fabric, kernel.machine, ip)),
      '/proc/self/attr/current': currentLabel(spec, runtime.files.disk),
      '/proc/self/cgroup': '0::/\n',
      '/proc/self/oom_score_adj': `${oomScoreAdjustment(spec)}\n`,
      '/proc/self/status': `${privilegeLines(spec)}Cpus_allowed_list:\t${cpus}`,
    };
  }

  deniesWrite(path: string): boolean {
    return deniesWrite(this.facts.spec, this.#parts.runtime.files.disk, path);
  }

  output(session: number, stream: Stream, text: string): void {
    const { sessions } = this.#parts;
    if (session === 1) this.log(stream, text);
    for (const key of sessions.keysOf(this.#id, session)) {
      if (!sessions.write(key, stream, text) && session !== 1) this.flooded.add(session);
    }
  }

  /** Adds text to the log, which takes whole lines. */
  log(from: Stream, text: string): void {
    const stream = this.facts.spec.tty ? 'stdout' : from;
    if (text.length >= LARGE_BYTES) this.#parts.actor.sim.trace.countStored(text.length);
    const { partial } = this.state;
    const lines = (partial[stream] + text).split('\n').slice(-LINES_MAX - 2);
    const isLong = lines.at(-1)!.length >= LINE_MAX;
    const rest = isLong ? '' : lines.pop()!;
    this.state = { ...this.state, partial: { ...partial, [stream]: rest } };
    for (const [i, line] of lines.entries()) {
      for (let at = 0; at === 0 || at < line.length; at += LINE_MAX) {
        const continues = at + LINE_MAX < line.length || (isLong && i === lines.length - 1);
        this.lines.push({
          stream,
          text: line.slice(at, at + LINE_MAX),
          ...(continues && { partial: true }),
        });
      }
    }
  }

  exited(pid: number, code: number, failure?: FailureReason): void {
    const { runtime, sessions } = this.#parts;
    this.endTask(pid);
    const hadPorts = runtime.programs.serversOf(this.#id).some((server) => server.pid === pid);
    runtime.programs.release(this.#id, pid);
    const kernel = this.#kernelActor();
    if (hadPorts) runtime.programs.disconnect(this.#id, pid);
    const isOfProcess = (then: Then): boolean =>
      then.what === 'processes.answered' && then.data.id === this.#id && then.data.pid === pid;
    kernel?.loads.cancel(isOfProcess);
    kernel?.kernel.captures.close(({ owner }) => isOfProcess(owner));
    for (const key of sessions.keysOf(this.#id, pid)) sessions.end(key, code);
    if (pid !== 1) return;
    this.exitCode = code;
    this.failure = failure;
  }

  /** Records an event, unless a user runs the command and sees its message. */
  notModelled(feature: string, session: number): void {
    const { runtime } = this.#parts;
    const { reported } = this.state;
    const isSeen = this.#hasUser(session) && !STAND_IN_NOTE.test(feature);
    if (isSeen || reported.includes(feature) || reported.length >= REPORTS_MAX) return;
    this.state = { ...this.state, reported: [...reported, feature] };
    runtime.write(this.#id, { notModelled: feature });
  }

  report(pid: number, feature: string): void {
    this.notModelled(feature, this.system.process(pid)!.session);
  }

  assumesFile(path: string, pid: number, isLibrary = false): boolean {
    const { session } = this.system.process(pid)!;
    // A user should see the real error, and a probe may test for the very file.
    if (this.#hasUser(session) || (session !== 1 && !isLibrary)) return false;
    const isFirst = !this.state.reported.some((note) => note.endsWith(ASSUMED_FILE));
    // A skipped step may have copied the file to a volume.
    const mount = isFirst ? undefined : mountAt(this.facts, path);
    if (!(mount ? !mount.files : mayBeInImage(this.facts, path))) return false;
    const note = `${path}, which ${this.facts.spec.image} may provide; ${ASSUMED_FILE}`;
    this.output(session, 'stderr', `not modelled: ${note}\n`);
    if (isFirst) this.notModelled(note, session);
    return true;
  }

  assumesProgram(path: string, pid: number): boolean {
    // The catalogue does say which of the simulated tools an image has.
    if (!this.facts.spec.isTask || simulatedTool(this, baseName(path))) return false;
    return this.assumesFile(path, pid);
  }

  assumesFunction(name: string, session: number): boolean {
    const { image, spec } = this.facts;
    // In a stand-in that keeps running, an unknown command may be the server itself.
    const mayServe = image.base === 'unknown' && !spec.isTask && session === 1;
    if (mayServe || simulatedTool(this, name) || this.hasProgram(name)) return false;
    this.output(session, 'stderr', `stand-in for ${name}: ${ASSUMED}\n`);
    return true;
  }

  install(tools: readonly string[]): void {
    this.fs.put(INSTALLED, fileNode([...new Set([...this.installed, ...tools]), ''].join('\n')));
    this.#tools.clear();
  }

  hasProgram(word: string): boolean {
    return this.#parts.runtime.programs.has(this.#id, word);
  }

  launch(pid: number, command: Command): Launch {
    const { session } = this.system.process(pid)!;
    const by = session === 1 ? 'main' : this.#hasUser(session) ? undefined : 'kubelet';
    const call = { ...command, by, container: this.#id, pid } as const;
    const launch = this.#parts.runtime.programs.launch(call);
    if (launch.notModelled) this.report(pid, launch.notModelled);
    return launch;
  }

  listen(pid: number, listening: Listening): boolean {
    return this.#parts.runtime.programs.listen({ container: this.#id, pid }, listening);
  }

  hasAddress(ip: string): boolean {
    if (this.facts.ip !== '') return ip === this.facts.ip;
    const { fabric } = this.#kernel();
    const machine = fabric.byName(this.#parts.actor.machine);
    return machine !== undefined && isOwn(fabric, machine, ip);
  }

  serve(pid: number, server: Parameters<Container['serve']>[1]): boolean {
    return this.#parts.runtime.programs.serve({ container: this.#id, pid }, server);
  }

  networkNamespace(): NetworkNamespace {
    const { ip, spec } = this.facts;
    return networkNamespace(
      this.#kernel(),
      ip,
      this.#parts.runtime.programs.serversIn(spec.podUid),
    );
  }

  signalMain(name: string): void {
    this.#parts.runtime.processes.signal(this.#id, 1, name);
  }

  shutDown(pid: number, handler: StopHandler): void {
    beginShutdown(this.#parts, { id: this.#id, pid, handler });
  }

  send(pid: number, request: KernelRequest): void {
    this.endTask(pid);
    const origin = this.#origin(pid);
    const isKept = request.kind === 'dial' && request.keep;
    const own = isKept ? { ...request, closed: origin.then } : this.#withPod(request);
    const task = this.#kernel().clients.begin({ request: own, ...origin });
    this.state = { ...this.state, tasks: { ...this.state.tasks, [pid]: task } };
  }

  resumeAfterWork(pid: number, us: number): void {
    const { actor } = this.#parts;
    const busyUntil = Math.max(actor.now, this.state.busyUntil ?? 0) + us;
    this.state = { ...this.state, busyUntil };
    const change = { kind: 'resume', pid, result: undefined } as const;
    actor.at(busyUntil, 'processes.change', { id: this.#id, change });
  }

  write(pid: number, line: HttpRequestLine, last: boolean): void {
    const task = this.state.tasks[pid];
    if (task !== undefined)
      this.#kernel().clients.write(task, line, this.#origin(pid).then, { last });
  }

  startLoad(pid: number, request: LoadRequest): void {
    this.#kernel().loads.begin({ request, ...this.#origin(pid) });
  }

  /** Ends the request of a process that has its result, unless it keeps the connection. */
  endRequest(pid: number): void {
    const task = this.state.tasks[pid];
    const request =
      task === undefined ? undefined : this.#kernel().clients.state.tasks.get(task)?.request;
    if (request?.kind !== 'dial' || !request.keep) this.endTask(pid);
  }

  /** Closes the connection of a process, or cancels its request. */
  endTask(pid: number): void {
    const { [pid]: task, ...tasks } = this.state.tasks;
    if (task === undefined) return;
    this.state = { ...this.state, tasks };
    this.#kernel().clients.close(task);
  }

  #withPod(request: KernelRequest): KernelRequest {
    const { podKey: key, spec } = this.facts;
    if (request.kind !== 'http' || !request.tls) return request;
    return { ...request, pod: { key, uid: spec.podUid, node: this.#parts.actor.machine } };
  }

  #hasUser(session: number): boolean {
    const { sessions } = this.#parts;
    return sessions.keysOf(this.#id, session).some((key) => {
      const { asked } = sessions.all.get(key)!;
      return !asked || (asked.request as ExecCall).client;
    });
  }

  #kernelActor(): KernelActor | undefined {
    const { sim, machine } = this.#parts.actor;
    return sim.find(`${machine}/kernel`) as KernelActor | undefined;
  }

  #kernel(): KernelActor {
    const kernel = this.#kernelActor();
    if (!kernel) throw new ToolError('Network is unreachable');
    return kernel;
  }

  #origin(pid: number) {
    const { machine, id: actor } = this.#parts.actor;
    const { ip } = this.facts;
    const text = (path: string): string => this.fs.get(path)?.text ?? '';
    return {
      source: { from: ip === '' ? 'host' : 'pod', machine, ip } as const,
      resolver: resolverConfig(text('/etc/resolv.conf'), text('/etc/hosts')),
      then: { actor, what: 'processes.answered', data: { id: this.#id, pid } } as const,
    };
  }
}
