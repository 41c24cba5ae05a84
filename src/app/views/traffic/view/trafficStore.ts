import type { PodNetworkBackend } from '../../../../engine/api/ClusterCommand.ts';
import type { Parties } from '../../../../protocol/parties.ts';
import type { PathSetting, RequestPath } from '../../../../protocol/requestPath.ts';
import type { WholeRequest } from '../../../../protocol/wholeRequest.ts';
import type { Tally } from '../path/tally.ts';
import { NO_TALLY, tallied } from '../path/tally.ts';
import type { CaseId } from './cases.ts';
import type { Kept } from './keptTimes.ts';
import { keeping, keptFor, NOTHING_KEPT } from './keptTimes.ts';
import { create } from 'zustand';

/** What the view draws. */
interface TrafficState {
  /** Is undefined until the worker has answered. */
  readonly parties: Parties | undefined;
  /** The picture before a request. */
  readonly setting: PathSetting | undefined;
  /** The request that is drawn, its leg Service, and whether it is one of many, without captions. */
  readonly whole: WholeRequest | undefined;
  readonly request: RequestPath | undefined;
  readonly quick: boolean;
  /** The request's second packet is drawn instead of its first. */
  readonly later: boolean;
  readonly tally: Tally;
  /** The ids of the requests in the tally, and of those that are waiting to be played. */
  readonly series: ReadonlySet<string>;
  readonly kept: Kept;
  /** The id of a request whose button shows its result only at its last step. */
  readonly withheld: string;
  /** Number of actions that have not ended, and the mode, case and Pod network that they lead to. */
  readonly busy: number;
  readonly nextMode: string | undefined;
  readonly nextCase: CaseId | undefined;
  readonly nextPodNetwork: PodNetworkBackend | undefined;
}

const IDLE = { busy: 0, nextMode: undefined, nextCase: undefined, nextPodNetwork: undefined };

export const useTraffic = create<TrafficState>(() => ({
  parties: undefined,
  setting: undefined,
  whole: undefined,
  request: undefined,
  quick: false,
  later: false,
  tally: NO_TALLY,
  series: new Set(),
  kept: NOTHING_KEPT,
  withheld: '',
  ...IDLE,
}));

/** Returns what has to be added before a request can be sent, if anything. */
export function missingOf(parties: Parties | undefined): 'service' | 'client' | undefined {
  if (!parties) return undefined;
  if (!parties.target) return 'service';
  return parties.client === '' ? 'client' : undefined;
}

/** Returns the kept requests of the client and Service that the picture shows. */
export function shownKept({ kept, whole, setting }: TrafficState): Kept {
  return keptFor(kept, whole ? whole.path?.setting : setting);
}

/** Takes who can send to whom, and the picture before a request. */
export function setParties(parties: Parties | undefined, setting: PathSetting | undefined): void {
  useTraffic.setState({ parties, setting });
}

/** Draws a request with captions; undefined for none. */
export function drawRequest(whole: WholeRequest | undefined): void {
  useTraffic.setState({ whole, request: whole?.path, quick: false });
}

/** Draws the first packet of one of many requests, without captions. */
export function drawQuickRequest(whole: WholeRequest): void {
  useTraffic.setState({ whole, request: whole.path, quick: true, later: false });
}

/** Removes the request of a cluster that was replaced. */
export function forgetRequest(): void {
  useTraffic.setState({ whole: undefined, request: undefined, later: false, kept: NOTHING_KEPT });
}

/** Chooses whether a request's second packet is drawn instead of its first. */
export function drawLaterPacket(later: boolean): void {
  useTraffic.setState({ later });
}

function seriesWith({ series }: TrafficState, requests: readonly WholeRequest[]): Set<string> {
  return new Set([...series, ...requests.flatMap(({ path }) => path?.id ?? [])]);
}

/** Records requests that will be added to the tally as they are played. */
export function queueRequests(requests: readonly WholeRequest[]): void {
  useTraffic.setState((s) => ({ series: seriesWith(s, requests) }));
}

/** Adds a request to the tally, and keeps it for its mode's button. */
export function countRequest(request: WholeRequest): void {
  useTraffic.setState((s) => ({
    tally: request.path ? tallied(s.tally, request.path) : s.tally,
    series: seriesWith(s, [request]),
    kept: keeping(s.kept, request),
  }));
}

/** Keeps the drawn request's result off its button until its last step, so that it can be predicted. */
export function withholdResult(): void {
  useTraffic.setState((s) => ({ withheld: s.request?.id ?? '' }));
}

/** Empties the tally. */
export function clearTally(): void {
  useTraffic.setState({ tally: NO_TALLY, series: new Set() });
}

/** Records that an action has been asked for. */
export function beginAction(): void {
  useTraffic.setState((s) => ({ busy: s.busy + 1 }));
}

/** Records that an action has ended. After the last one no mode or case is awaited. */
export function endAction(): void {
  useTraffic.setState(({ busy }) => (busy > 1 ? { busy: busy - 1 } : IDLE));
}

/** Shows the mode that the actions lead to. */
export function awaitMode(nextMode: string): void {
  useTraffic.setState({ nextMode });
}

/** Shows the case that the actions lead to. The kept times were of another. */
export function awaitCase(nextCase: CaseId): void {
  useTraffic.setState({ nextCase, kept: NOTHING_KEPT });
}

/** Shows the Pod network that the actions lead to. */
export function awaitPodNetwork(nextPodNetwork: PodNetworkBackend): void {
  useTraffic.setState({ nextPodNetwork });
}
