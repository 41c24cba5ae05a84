import { create } from 'zustand';
import type { Parties } from '../../../../protocol/parties.ts';
import type { PathSetting, RequestPath } from '../../../../protocol/requestPath.ts';
import type { Tally } from '../path/tally.ts';
import { NO_TALLY } from '../path/tally.ts';
import type { CaseId } from './cases.ts';

/** What the view draws. */
interface TrafficState {
  /** Is undefined until the worker has answered. */
  readonly parties: Parties | undefined;
  /** The picture before a request. */
  readonly setting: PathSetting | undefined;
  /** The request that is drawn, and whether it is one of many, without captions. */
  readonly request: RequestPath | undefined;
  readonly quick: boolean;
  /** The request's second packet is drawn instead of its first. */
  readonly later: boolean;
  readonly tally: Tally;
  /** Number of actions that have not ended, and the mode and case that they lead to. */
  readonly busy: number;
  readonly nextMode: string | undefined;
  readonly nextCase: CaseId | undefined;
}

export const useTraffic = create<TrafficState>(() => ({
  parties: undefined,
  setting: undefined,
  request: undefined,
  quick: false,
  later: false,
  tally: NO_TALLY,
  busy: 0,
  nextMode: undefined,
  nextCase: undefined,
}));

/** Returns what has to be added before a request can be sent, if anything. */
export function missingOf(parties: Parties | undefined): 'service' | 'client' | undefined {
  if (!parties) return undefined;
  if (!parties.target) return 'service';
  return parties.client === '' ? 'client' : undefined;
}
