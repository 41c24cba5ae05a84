import type { Downloads } from '../download/Downloads.ts';
import type { KubeConfig } from '../kubectl/cli/Command.ts';
import { durationText } from '../../engine/go/duration.ts';
import type { ProfileHost } from '../terminal/profileClusters.ts';
import { profileClusters } from '../terminal/profileClusters.ts';
import type { ShellFiles } from '../terminal/HomeFiles.ts';
import type { ShellIo } from '../terminal/Workstation.ts';
import { pageConfig } from '../terminal/pageConfig.ts';
import { Shell } from '../terminal/Shell.ts';
import type { Order } from '../../protocol/orders.ts';
import type { ProfileOrder } from '../../protocol/profiles.ts';
import type { Profiles } from '../../worker/run/profiles.ts';
import { profileOrder } from '../../worker/run/profiles.ts';
import { QUESTIONS } from '../../worker/questions.ts';
import { Refusal } from '../../worker/run/Refusal.ts';
import type { Driver } from './Driver.ts';

/** The exit code of `timeout` for a command that it ended. */
const TIMED_OUT = 124;

function execute(driver: Driver, profiles: Profiles, order: Order): unknown {
  if (order.ask === 'command') {
    const { command } = order;
    return command.do === 'proxyMode' ? driver.switchMode(command) : driver.command(command);
  }
  if (order.ask in QUESTIONS) {
    return QUESTIONS[order.ask as keyof typeof QUESTIONS](driver.run, order as never);
  }
  const result = profileOrder(profiles, driver.run, order as ProfileOrder);
  if ('refusal' in result) throw new Refusal('BadArgument', result.refusal);
  return 'rows' in result ? result.rows : driver.replace(result.run);
}

/** Creates the shell of the page's terminal, with minikube's profiles, on a driver. */
export function createShell(driver: Driver, files?: ShellFiles, fetch?: Downloads['fetch']): Shell {
  const profiles: Profiles = { open: 'lab', aside: new Map() };
  const namespaces = new Map<string, string>();
  const clusters = profileClusters({
    order: (async (order: Order) => execute(driver, profiles, order)) as ProfileHost['order'],
    hasMachine: (name) => driver.run.cluster.machines.some((m) => m.name === name),
    onOpen(name) {
      namespaces.set(config.context, config.namespace);
      const namespace = namespaces.get(name) ?? 'default';
      Object.assign(config, { context: name, cluster: name, namespace });
    },
    onRemove(name) {
      namespaces.delete(name);
      if (name === config.context) config.namespace = 'default';
    },
  });
  const config: KubeConfig = {
    ...pageConfig(),
    context: profiles.open,
    cluster: profiles.open,
    others: { names: async () => (await clusters.list()).map((p) => p.name), use: clusters.open },
  };
  const downloads: Downloads | undefined = fetch && {
    hint: (name) =>
      `hint: download the file yourself and save it as ${name} in the directory where you started this shell\n`,
    fetch: (path, signal) => driver.holdFor(fetch(path, signal)),
  };
  return new Shell(driver, { config, clusters, files, downloads });
}

const idleHandlers = new Set<() => void>();
const runIdleHandlers = (): void => idleHandlers.forEach((handler) => handler());

/** Calls a handler when the process has nothing left to do. Returns a function that removes it. */
function onIdle(handler: () => void): () => void {
  if (idleHandlers.add(handler).size === 1) process.on('beforeExit', runIdleHandlers);
  return () => {
    idleHandlers.delete(handler);
    if (idleHandlers.size === 0) process.off('beforeExit', runIdleHandlers);
  };
}

/** Runs a command and interrupts it after `us` of cluster time. Returns its exit code. */
export async function withTimeout(
  driver: Driver,
  us: number,
  io: ShellIo,
  command: (signal: AbortSignal) => Promise<number>,
): Promise<number> {
  const stop = new AbortController();
  const clear = driver.after(us, () => stop.abort());
  // A command that only listens, such as port-forward, does not run the clock; Node would exit.
  const runOut = (): void => void driver.sleep(us, stop.signal).catch(() => stop.abort());
  const remove = onIdle(runOut);
  const code = await command(stop.signal).finally(clear).finally(remove);
  if (!stop.signal.aborted) return code;
  io.err(`kubarium: interrupted after ${durationText(us)} of cluster time\n`);
  return TIMED_OUT;
}
