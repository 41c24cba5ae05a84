import type {
  IpvsData,
  LoadOf,
  RealServer,
  VirtualServer,
  VirtualServerSpec,
} from './IpvsKernel.ts';
import { realServerKey } from './IpvsKernel.ts';

/**
 * Whether a real server that is no longer an endpoint stays at weight 0. Inactive connections count.
 * Models: pkg/proxy/ipvs/graceful_termination.go deleteRsFunc
 */
export function mustDrain({ protocol }: VirtualServerSpec, connections: number): boolean {
  return protocol === 'TCP' && connections > 0;
}

/** Whether a real server waits for its connections to expire. */
export function isDraining({ weight }: RealServer): boolean {
  return weight === 0;
}

function connectionsOf(loadOf: LoadOf, key: string, real: RealServer): number {
  const { active, inactive } = loadOf(realServerKey(key, real));
  return active + inactive;
}

/** Adds or removes real servers. Returns the same object if there are none to add or remove. */
function withRealServers(
  data: IpvsData,
  listOf: (key: string, server: VirtualServer) => readonly RealServer[],
): IpvsData {
  const changed = Object.entries(data.servers).flatMap(([key, server]) => {
    const realServers = listOf(key, server);
    return realServers.length === server.realServers.length
      ? []
      : [[key, { ...server, realServers }] as const];
  });
  if (changed.length === 0) return data;
  return { ...data, servers: { ...data.servers, ...Object.fromEntries(changed) } };
}

/** Adds to the result of a sync the old real servers that must drain, each at its old position. */
export function withDraining(wanted: IpvsData, old: IpvsData, loadOf: LoadOf): IpvsData {
  return withRealServers(wanted, (key, { spec, realServers }) => {
    const all = [...realServers];
    const present = new Set(all.map((real) => realServerKey('', real)));
    old.servers[key]?.realServers.forEach((real, i) => {
      if (present.has(realServerKey('', real))) return;
      if (isDraining(real) || mustDrain(spec, connectionsOf(loadOf, key, real)))
        all.splice(i, 0, { ...real, weight: 0 });
    });
    return all;
  });
}

/** Removes the draining servers whose connections have expired. */
export function withoutDrained(data: IpvsData, loadOf: LoadOf): IpvsData {
  return withRealServers(data, (key, { realServers }) =>
    realServers.filter((real) => !isDraining(real) || connectionsOf(loadOf, key, real) > 0),
  );
}
