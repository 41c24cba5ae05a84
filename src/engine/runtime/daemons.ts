import type { Actor } from '../sim/Actor.ts';
import { imageOf } from './images/imageOf.ts';
import type { PMap } from '../sim/PMap.ts';
import type { HttpResponse } from '../network/sockets/PodServers.ts';
import type { AddonProgram, ContainerKeeper } from '../startup/OwnContainer.ts';
import { asContained } from '../startup/OwnContainer.ts';
import { DaemonContainer } from './DaemonContainer.ts';
import type { ServerRequest } from './programs/Program.ts';
import type { RuntimeView } from './RuntimeView.ts';

/** Programs whose containers are processes of the cluster: they run as long as a container does. */
const DAEMONS = new Set([
  'kube-proxy',
  'ebpf-agent',
  'coredns',
  'overlay-cni',
  'nginx-ingress-controller',
  'gateway-controller',
  'gateway-proxy',
]);

/** Returns whether an image's program is a process of the cluster. */
export function isDaemon(image: string): boolean {
  return DAEMONS.has(imageOf(image).main);
}

/** Returns whether a process is started by its container rather than by its machine. */
export function runsInContainer(a: Actor): boolean {
  return DAEMONS.has(a.program);
}

/** Lets the process of a starting container read its configuration. Returns false when that ends it. */
export function configureDaemon(
  host: Actor,
  runtime: RuntimeView,
  container: string,
  image: string,
): boolean {
  const process =
    isDaemon(image) && (host as Actor & ContainerKeeper).processOf(imageOf(image).main);
  const program = process && asContained(process);
  if (!program) return true;
  host.sim.changes(process);
  return new DaemonContainer(host, runtime, () => container).configure(program);
}

/** Starts the process of a container's program. `running` maps containers to processes. */
export function startDaemon(
  host: Actor,
  running: PMap<string, string>,
  container: string,
  program: string,
): void {
  const actor = DAEMONS.has(program)
    ? (host as Actor & ContainerKeeper).processOf(program)
    : undefined;
  if (!actor) return;
  running.set(container, actor.name);
  host.sim.start(actor);
}

/** Passes an event of a container to its process, if it has one that runs. */
export function notifyDaemon(
  host: Actor,
  runtime: RuntimeView,
  [container, name]: readonly [container: string, process: string | undefined],
  event: 'onContainerStart' | 'onFilesChanged',
): void {
  const process = name === undefined ? undefined : host.sim.find(name);
  const program: AddonProgram | undefined = asContained(process);
  if (!process?.up || !program?.[event]) return;
  host.sim.changes(process);
  program[event](new DaemonContainer(host, runtime, () => container));
}

/** Stops the process of an ended container, unless another container runs it too. */
export function stopDaemon(host: Actor, running: PMap<string, string>, container: string): void {
  const name = running.get(container);
  if (name === undefined) return;
  running.delete(container);
  const actor: (Actor & Partial<AddonProgram>) | undefined = host.sim.find(name);
  if (actor && !running.values().includes(name)) host.sim.stop(actor, 'kill');
  else if (actor?.up && actor.onContainerEnd) {
    host.sim.changes(actor);
    actor.onContainerEnd();
  }
}

/** Returns the page of a system image's server; undefined for health checks that always pass. */
export function daemonPage(
  { sim, machine }: Actor,
  program: string,
  { path, port, to: host = '' }: ServerRequest,
): HttpResponse | undefined {
  if (!DAEMONS.has(program)) return undefined;
  const process: AddonProgram | undefined = asContained(sim.find(`${machine}/${program}`));
  const body = process?.page?.(path);
  if (body !== undefined) return { status: 200, server: '', body };
  if (/^\/(?:health|ready|live)/.test(path)) {
    if (!process?.probe) return undefined;
    const status = process.probe({ host, port, path }) ?? 404;
    return { status, server: '', body: status === 200 ? 'OK' : '' };
  }
  return { status: 501, server: '', body: `not modelled: ${path} of ${program}\n` };
}
