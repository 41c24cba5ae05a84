import type { Cluster } from '../../engine/Cluster.ts';
import type { RuntimeContainer } from '../../engine/runtime/RuntimePod.ts';

/** The requests that wait for a container's CPU time. */
interface Backlog {
  readonly container: RuntimeContainer;
  readonly requests: number;
}

/** Returns the containers with several requests, of which one has waited for longer than a time in µs. */
export function backlogs({ runtimes, sim }: Cluster, us: number): readonly Backlog[] {
  const all: Backlog[] = [];
  for (const { containerd, up } of runtimes) {
    const { cpuQueues, cpuTasks } = containerd.state;
    for (const id of up ? cpuQueues.keys() : []) {
      const { first, next } = cpuQueues.get(id)!;
      const [container, oldest] = [containerd.container(id), cpuTasks.get(`${id}/${first}`)];
      if (container && oldest && next - first > 1 && sim.now - oldest.at > us)
        all.push({ container, requests: next - first });
    }
  }
  return all;
}
