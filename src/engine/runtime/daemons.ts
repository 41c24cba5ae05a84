import type { Actor } from '../sim/Actor.ts';
import { imageOf } from './images/imageOf.ts';
import type { PMap } from '../sim/PMap.ts';
import type { KubeProxyActor } from '../kubeproxy/KubeProxyActor.ts';
import type { HttpResponse } from '../network/sockets/PodServers.ts';

/** Programs whose containers are processes of the cluster: they run as long as a container does. */
const DAEMONS = new Set(['kube-proxy', 'coredns', 'overlay-cni', 'nginx-ingress-controller']);

/** Returns whether an image's program is a process of the cluster. */
export function isDaemon(image: string): boolean {
  return DAEMONS.has(imageOf(image).main);
}

/** Returns whether a process is started by its container rather than by its machine. */
export function runsInContainer(a: Actor): boolean {
  return DAEMONS.has(a.name.slice(a.machine.length + 1));
}

/** Starts the process of a container's program. `running` maps containers to processes. */
export function startDaemon(
  host: Actor,
  running: PMap<string, string>,
  container: string,
  program: string,
): void {
  const actor = DAEMONS.has(program) ? host.sim.find(`${host.machine}/${program}`) : undefined;
  if (!actor) return;
  running.set(container, actor.name);
  host.sim.start(actor);
}

/** Stops the process of an ended container, unless another container runs it too. */
export function stopDaemon(host: Actor, running: PMap<string, string>, container: string): void {
  const name = running.get(container);
  if (name === undefined) return;
  running.delete(container);
  const actor = host.sim.find(name);
  if (actor && !running.values().includes(name)) host.sim.stop(actor, 'kill');
}

/** Returns the page of a system image's server; undefined for its health checks. */
export function daemonPage(
  { sim, machine }: Actor,
  program: string,
  path: string,
): HttpResponse | undefined {
  if (program === 'kube-proxy' && path === '/proxyMode') {
    const { proxier } = sim.find(`${machine}/${program}`) as KubeProxyActor;
    return { status: 200, server: '', body: proxier.state.mode };
  }
  if (!DAEMONS.has(program) || /^\/(?:health|ready|live)/.test(path)) return undefined;
  return { status: 501, server: '', body: `not modelled: ${path} of ${program}\n` };
}
