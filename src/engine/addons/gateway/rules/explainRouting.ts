import type { HttpRequestLine } from '../../../network/sockets/PodServers.ts';
import { covers } from './hostnames.ts';
import type { Candidate, Criterion, Mismatch } from './matching.ts';
import { decidingCriterion, mismatchOf, rankOf, routedRequest } from './matching.ts';
import type { ProxyConfig } from './ProxyConfig.ts';

/** Why a request goes where it goes. */
export interface RoutingExplanation {
  /** All listeners that serve. `lost` is absent for the one that takes the request. */
  readonly listeners: readonly {
    readonly name: string;
    readonly lost?: 'port' | 'host' | 'lessSpecific';
  }[];
  /** All matches on that listener, by precedence. The winner has neither `mismatch` nor `lostBy`. */
  readonly candidates: readonly {
    readonly candidate: Candidate;
    readonly mismatch?: Mismatch;
    readonly lostBy?: Criterion;
  }[];
}

/** Returns the listener and the match that take a request, and why each of the others does not. */
export function explainRouting(
  config: ProxyConfig,
  gateway: string,
  port: number,
  line: HttpRequestLine,
): RoutingExplanation {
  const request = routedRequest(line);
  const chosen = config.listenerFor(gateway, port, request.host);
  const listeners = (config.listeners(gateway) ?? []).map((l) => {
    const { name } = l;
    if (l === chosen) return { name };
    if (l.port !== port) return { name, lost: 'port' } as const;
    return { name, lost: covers(l.hostname, request.host) ? 'lessSpecific' : 'host' } as const;
  });
  if (!chosen) return { listeners, candidates: [] };
  const winner = config.winner(gateway, chosen.name, request);
  const candidates = config
    .candidates(gateway, chosen.name)
    .map((candidate) => ({ candidate, rank: rankOf(candidate) }))
    .sort((a, b) => (a.rank < b.rank ? -1 : 1))
    .map(({ candidate }) => {
      const mismatch = mismatchOf(candidate, request);
      if (mismatch) return { candidate, mismatch };
      const lostBy = decidingCriterion(winner!, candidate);
      return { candidate, ...(lostBy && { lostBy }) };
    });
  return { listeners, candidates };
}
