import type { TaskRequest } from '../network/client/NetRequest.ts';
import type { Then, ThenCall } from '../network/client/Then.ts';
import { resolverConfig } from '../network/dns/ResolverConfig.ts';
import { KernelActor } from '../network/kernel/KernelActor.ts';
import { kernelName } from '../network/kernel/kernelName.ts';
import type { Actor } from '../sim/Actor.ts';
import type { ProgramHost } from './programs/Program.ts';

/** Requests under way on one machine. The limit ends a proxy that forwards to itself. */
const REQUESTS_MAX = 512;

/**
 * Sends a request of a server from its Pod; the runtime's handler `then.what` gets the result.
 * Returns false when nothing was sent.
 */
export function beginRequest(
  actor: Actor,
  { fs, ip }: ProgramHost,
  request: TaskRequest,
  then: ThenCall,
): boolean {
  const { machine, sim } = actor;
  const kernel = sim.find(kernelName(machine));
  if (!(kernel instanceof KernelActor)) return false;
  const textOf = (path: string): string => fs.get(path)?.text ?? '';
  const resolver = resolverConfig(textOf('/etc/resolv.conf'), textOf('/etc/hosts'));
  if (request.kind === 'lookup' && Object.hasOwn(resolver.hosts, request.name)) return false;
  if (kernel.clients.state.tasks.size >= REQUESTS_MAX) return false;
  const source = { from: ip === '' ? 'host' : 'pod', machine, ip } as const;
  const own = { actor: actor.id, what: then.what, data: then.data } as Then;
  kernel.clients.begin({ request, source, resolver, then: own });
  return true;
}
