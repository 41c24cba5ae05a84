import type { ClusterCommand, TrafficFrom } from '../api/ClusterCommand.ts';
import type { MachineConfig } from '../api/ClusterConfig.ts';
import type { ContainerdActor } from '../runtime/ContainerdActor.ts';
import type { Source } from '../network/client/NetTask.ts';
import { parseCommand } from '../network/client/parseCommand.ts';
import type { Traffic, TrafficAsked } from '../network/client/Traffic.ts';
import type { ResolverConfig } from '../network/dns/ResolverConfig.ts';
import { resolverConfig } from '../network/dns/ResolverConfig.ts';
import type { KernelActor } from '../network/kernel/KernelActor.ts';
import { OUTSIDE } from '../network/path/Fabric.ts';
import type { HttpRequest } from '../network/client/NetRequest.ts';
import type { TerminalTask } from '../network/client/TerminalTask.ts';
import type { Actor } from '../sim/Actor.ts';

type TrafficCommand = Extract<ClusterCommand, { do: 'traffic' }>;

/** The parts of a cluster that traffic uses. */
export interface Networked {
  readonly kernels: readonly KernelActor[];
  readonly runtimes: readonly ContainerdActor[];
  readonly outside: KernelActor;
  readonly traffic: Traffic;
  present(): readonly MachineConfig[];
}

/** Address of the client outside of the cluster. */
export const OUTSIDE_IP = '198.51.100.10';

const NO_RESOLVER: ResolverConfig = { nameservers: [], search: [], ndots: 1, hosts: {} };

/** The client outside of the cluster. */
const OUTSIDE_PLACE = {
  source: { from: 'outside', machine: OUTSIDE, ip: OUTSIDE_IP },
  resolver: NO_RESOLVER,
} as const;

interface Place {
  readonly source: Source;
  readonly resolver: ResolverConfig;
  readonly kernel: KernelActor;
}

function inPod(c: Networked, key: string): Place | undefined {
  for (const r of c.runtimes) {
    const pod = r.up ? r.containerd.state.pods.values().find((p) => p.key === key) : undefined;
    const container = pod?.containers.find((x) => x.state === 'running');
    if (!pod || !container) continue;
    const read = (path: string): string => r.containerd.files.text(container.id, path);
    const ip = pod.sandboxes[0]?.ip ?? '';
    return {
      source: { from: ip === '' ? 'host' : 'pod', machine: r.machine, ip },
      resolver: resolverConfig(read('/etc/resolv.conf'), read('/etc/hosts')),
      kernel: c.kernels.find((k) => k.machine === r.machine)!,
    };
  }
  return undefined;
}

/** Returns where a client runs, or why it cannot. */
export function placeOf(c: Networked, from: TrafficFrom): Place | string {
  if (from.at === 'outside') return { ...OUTSIDE_PLACE, kernel: c.outside };
  if (from.at === 'pod') return inPod(c, from.name) ?? `no running container in Pod ${from.name}`;
  const machine = c.present().find((m) => m.name === from.name);
  const kernel = c.kernels.find((k) => k.machine === from.name);
  if (!machine || !kernel?.up) return `no machine ${from.name}`;
  const source = { from: 'host', machine: machine.name, ip: machine.ip } as const;
  return { source, resolver: NO_RESOLVER, kernel };
}

/** Returns why a client program cannot be run, or undefined. */
export function trafficError(c: Networked, t: TrafficCommand): string | undefined {
  const request = parseCommand(t.command);
  if (request.kind === 'bad') return request.text;
  const place = placeOf(c, t.from);
  return typeof place === 'string' ? place : undefined;
}

/** Runs a client program now; `cluster.traffic` gets the result. */
export function beginTraffic(c: Networked, t: TrafficCommand, root: number): void {
  const request = parseCommand(t.command);
  const place = placeOf(c, t.from);
  if (request.kind === 'bad' || typeof place === 'string') return;
  const asked: TrafficAsked = { root, from: t.from, command: t.command };
  const then = { actor: c.outside.id, what: 'traffic.done', data: asked } as const;
  const { source, resolver, kernel } = place;
  const { trust } = t;
  kernel.clients.begin({
    request: { ...request, ...(trust && { trust }) },
    source,
    resolver,
    then,
  });
}

/** Starts the request of a client program in the terminal; `cluster.kubectl` gets the result. */
export function beginTerminalTask(
  c: Networked & { readonly kubectl: Actor },
  body: unknown,
  ticket: number,
): void {
  const { request, node, hosts } = (body ?? {}) as Partial<TerminalTask>;
  const target =
    request?.kind === 'lookup' ? request.server : (request as HttpRequest | undefined)?.host;
  const isCapture = request?.kind === 'capture' && Boolean(node && request.filter);
  const isValid = (isCapture || typeof target === 'string') && typeof hosts === 'string';
  const place = isValid
    ? placeOf(c, node ? { at: 'node', name: node } : { at: 'outside' })
    : 'invalid request';
  if (typeof place === 'string') {
    c.kubectl.after(0, 'kubectl.answered', { data: ticket, response: { code: 400, body: place } });
    return;
  }
  const { source, kernel } = place;
  const then = {
    actor: c.kubectl.id,
    what: 'kubectl.fetched',
    data: { ticket, kernel: kernel.id },
  } as const;
  const machine = c.present().find(({ name }) => name === (request as HttpRequest).host);
  const resolver = resolverConfig('', machine ? `${hosts}\n${machine.ip} ${machine.name}` : hosts!);
  kernel.clients.begin({ request: request!, source, resolver, then });
}
