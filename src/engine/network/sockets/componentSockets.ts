import type { Actor } from '../../sim/Actor.ts';
import type { ServingSocket } from '../../startup/OwnContainer.ts';

/** The programs that do not run as containers of the runtime. */
const PROGRAMS = ['kubelet', 'etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'];

/** A process with one TCP socket, or with several. */
interface Serving extends Actor {
  readonly socket?: ServingSocket;
  readonly sockets?: readonly ServingSocket[];
}

/** Returns the sockets of the running components on a process's machine. */
export function componentSockets({ sim, machine }: Actor) {
  return PROGRAMS.flatMap((program) => {
    const process: Serving | undefined = sim.find(`${machine}/${program}`);
    if (!process?.up) return [];
    const sockets = process.socket ? [process.socket] : (process.sockets ?? []);
    return sockets.filter(({ port }) => port > 0).map((s) => ({ ...s, protocol: 'tcp', program }));
  });
}
