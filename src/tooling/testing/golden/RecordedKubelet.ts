import type { Container } from '../../../engine/api/core/pod/containerFields.ts';
import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import { KubeletServer } from '../../../engine/kubelet/KubeletServer.ts';
import type { LogLine } from '../../../engine/runtime/containerLog.ts';
import { outputLines } from '../../../engine/runtime/containerLog.ts';
import { Actor } from '../../../engine/sim/Actor.ts';
import { parseRfc3339 } from '../../../engine/sim/rfc3339.ts';
import type { Simulation } from '../../../engine/sim/Simulation.ts';
import type { SimTime } from '../../../engine/sim/time.ts';
import { ShellTestHost } from '../ShellTestHost.ts';

/** What a container's command wrote until now; images without a command wrote nothing. */
function writtenBy(c: Container, startedAt: SimTime, now: SimTime): readonly LogLine[] {
  const argv = [...(c.command ?? []), ...(c.args ?? [])];
  if (argv.length === 0) return [];
  const lines: LogLine[] = [];
  const host = new ShellTestHost(argv, {}, startedAt);
  host.output = (_session, stream, text) => {
    lines.push(...outputLines(stream, text).map((line) => ({ ...line, at: host.now() })));
  };
  host.advance(now - startedAt);
  return lines;
}

/**
 * A recorded Node's kubelet, which serves logs to the API server. It has its Pods as recorded, and
 * the runtime has the last container of each name.
 */
export class RecordedKubelet extends Actor {
  readonly server: KubeletServer;

  constructor(sim: Simulation, node: string, pods: readonly Pod[]) {
    super(sim, node, 'kubelet');
    const containers = new Map(pods.flatMap((p) => lastContainers(p)));
    const logOf = (id: string): readonly LogLine[] => {
      const { container, startedAt } = containers.get(id)!;
      return writtenBy(container, startedAt, this.now);
    };
    const runtime = {
      container: (id: string) => containers.get(id),
      processes: { logOf, isLogCut: () => false },
    };
    this.server = new KubeletServer(this, {
      runtime: () => runtime,
      podOf: (uid) => pods.find((p) => p.metadata?.uid === uid),
      statusOf: () => undefined,
    });
  }
}

interface LastContainer {
  readonly container: Container;
  readonly startedAt: SimTime;
}

function lastContainers(p: Pod): readonly (readonly [string, LastContainer])[] {
  const { spec, status } = p;
  const all = [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])];
  const known = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])];
  return known.flatMap((s) => {
    const container = all.find((c) => c.name === s.name);
    const { running, terminated } = s.state ?? {};
    const began = (running ?? terminated ?? s.lastState?.terminated)?.startedAt;
    if (!container || !s.containerID || typeof began !== 'string') return [];
    const startedAt = parseRfc3339(began) ?? 0;
    return [[s.containerID.replace('containerd://', ''), { container, startedAt }] as const];
  });
}
