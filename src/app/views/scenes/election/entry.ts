import { ELECTION_SPAN_US } from '../../../../protocol/failover.ts';
import { codeOf, sceneSource, spanEntry } from '../SceneEntry.ts';

/** The hops of an election in etcd. */
const ELECTS = /^work\.(?:Campaigns|NoQuorum|SteppedDown|Elected)$/;

/** Returns the election that is under way at a time, or has just ended. */
export const electionAt = (at: number) =>
  sceneSource(codeOf('election'), (order) => order({ ask: 'election', at }), { at });

export const entry = {
  ...spanEntry(({ code }) => ELECTS.test(code), ELECTION_SPAN_US, electionAt),
  offer: 'offer.election',
} as const;
