import type { Parties } from '../../../../protocol/parties.ts';
import { OUTSIDE_CLIENT } from '../../../../protocol/parties.ts';
import type { WholeRequest } from '../../../../protocol/wholeRequest.ts';
import type { Asking } from '../../../base/session/repeatAsking.ts';
import { repeatAsking } from '../../../base/session/repeatAsking.ts';
import { session } from '../../../base/session/session.ts';
import { readCluster } from '../../../base/stores/clusterStore.ts';
import {
  chooseParties,
  closeRules,
  setLeg,
  useTrafficTab,
} from '../../../base/stores/trafficTab.ts';
import { useView } from '../../../base/stores/viewStore.ts';
import { setCaptionLink } from '../captionLink.ts';
import { drawnLegs, failedLeg, hasPicture } from '../legs/legStates.ts';
import type { Picture } from './actions.ts';
import { endCase, driver, player, readPicture, rest, showPicture } from './actions.ts';
import type { WantedRequest } from './TrafficDriver.ts';
import { repeatOf } from './TrafficDriver.ts';
import { seriesOf } from '../path/tally.ts';
import { drawLaterPacket, forgetRequest, useTraffic } from './trafficStore.ts';
import { isRevisiting } from '../../../base/screen/navigate.ts';

/** Time between two readings of a cluster whose clock runs, ms. */
const READ_MS = 400;

interface Reading {
  /** The Service and the client that the view would show without these requests. */
  readonly parties?: Parties;
  /** The root of the newest command that sent packets. */
  readonly root: number;
  readonly wanted?: WantedRequest;
  readonly requests: readonly WholeRequest[];
}

/** Returns a command's requests. Of those that an application sends by itself, only those to Services count. */
async function requestsOf(root: number): Promise<readonly WholeRequest[]> {
  const requests = await session.order({ ask: 'wholeRequests', root });
  if (requests.every(({ path }) => path)) return requests;
  const typed = await session.order({ ask: 'typedRequest', since: 0, after: root - 1 });
  return typed.root === root ? requests : requests.filter(({ path }) => path);
}

/** A request can reach another leg, or be dropped, while its client is still waiting. */
function progressOf(request: WholeRequest): string {
  return [request.outcome, failedLeg(request), ...drawnLegs(request)].join();
}

/** Returns the Service that a request has called or looked up: `default/web`. */
function serviceOf({ path, lookup }: WholeRequest): string | undefined {
  const service = path?.setting.service ?? lookup?.service;
  return service && `${service.namespace}/${service.name}`;
}

function isBesideNamedService(request: WholeRequest | undefined): boolean {
  const { parties, arePartiesNamed } = useTrafficTab.getState();
  return !!request && arePartiesNamed && ![serviceOf(request), ''].includes(parties.service);
}

/** Keeps the open view up to date with changes and requests that come from elsewhere. */
class Following {
  readonly #stops: readonly (() => void)[];
  /** The picture is read after the requests, which choose its parties. */
  #picture: Asking | undefined;
  #epoch = readCluster().epoch;
  /** The series of the picture, and whether requests were drawn since it was read. */
  #series = '';
  #drewRequests = false;
  /** The progress of the requests from elsewhere that were drawn, by id. */
  #drawn = new Map<string, string>();
  /** A client of the last reading still waits, and may give up without a packet. */
  #isWaiting = false;

  constructor() {
    if (this.#mayDraw) this.#forget();
    const { refreshSoon, stop } = repeatAsking(
      () => this.#readRequests(),
      (reading) => reading && this.#mayDraw && this.#takeRequests(reading),
      { restMs: READ_MS, followsClock: () => this.#isWaiting || driver.wanted !== undefined },
    );
    this.#stops = [
      stop,
      useTraffic.subscribe(({ busy }, was) => busy === 0 && was.busy > 0 && refreshSoon()),
      useTrafficTab.subscribe(refreshSoon),
    ];
  }

  end(): void {
    for (const stop of this.#stops) stop();
    this.#picture?.stop();
  }

  get #mayDraw(): boolean {
    return useTraffic.getState().busy === 0;
  }

  #forget(): void {
    driver.lastRoot = 0;
    driver.call = undefined;
    this.#drawn.clear();
    player.startSeries(undefined);
    forgetRequest();
  }

  /** Reads the requests of the newest command that sent packets, unless the view sent a later one. */
  async #readRequests(): Promise<Reading | undefined> {
    if (!this.#mayDraw) return undefined;
    const [row] = await session.order({ ask: 'trace', kinds: ['packet', 'lost'], limit: 1 });
    const root = row?.root ?? 0;
    const { wanted } = driver;
    if (wanted)
      return { root, wanted, requests: await session.order({ ask: 'wholeRequests', ...wanted }) };
    const isDrawn = useTrafficTab.getState().tab === 'path';
    const isForeign = isDrawn && root > (readCluster().epoch === this.#epoch ? driver.lastRoot : 0);
    if (!isForeign) return { root, requests: [] };
    return { root, requests: await requestsOf(root), parties: await driver.parties() };
  }

  #takeRequests({ root, wanted, requests, parties }: Reading): void {
    const { epoch } = readCluster();
    const isPast = !this.#picture || epoch !== this.#epoch;
    if (epoch !== this.#epoch) this.#forget();
    this.#epoch = epoch;
    this.#isWaiting = requests.some(({ outcome }) => outcome === 'pending');
    if (wanted) {
      driver.wanted = undefined;
      driver.lastRoot = root;
      this.#draw(requests.slice(-1));
    } else if (isPast && isBesideNamedService(requests.at(-1))) {
      driver.lastRoot = root;
    } else if (requests.length > 0) {
      const changed = requests.filter((r) => this.#drawn.get(r.id) !== progressOf(r));
      this.#draw(changed, parties);
      this.#drawn = new Map(requests.map((r) => [r.id, progressOf(r)]));
    }
    this.#picture?.refresh();
    this.#picture ??= repeatAsking(readPicture, (p) => this.#mayDraw && this.#takePicture(p));
  }

  #takePicture(picture: Picture): void {
    const before = useTraffic.getState().parties;
    const drewRequests = this.#drewRequests;
    this.#drewRequests = false;
    showPicture(picture);
    const { parties, setting, request, whole } = useTraffic.getState();
    const series = setting ? seriesOf(setting) : '';
    const changed = series !== this.#series || parties?.client !== before?.client;
    this.#series = series;
    const isCurrent =
      whole &&
      (!request ||
        drewRequests ||
        request.setting.leftover ||
        seriesOf(request.setting) === series);
    if (isCurrent || (!changed && (request || player.explainsFailure))) return;
    player.startSeries(setting);
    rest();
  }

  /** A request between the `shown` parties leaves the choice, and with it the URL, as it is. */
  #draw(requests: readonly WholeRequest[], shown?: Parties): void {
    const last = requests.at(-1);
    if (!last) return;
    this.#drewRequests = true;
    const { client, outcome } = last;
    const choice = {
      service: serviceOf(last) ?? driver.choice.service,
      client: client.at === 'outside' ? OUTSIDE_CLIENT : `${client.namespace}/${client.name}`,
    };
    if (choice.service !== shown?.service || choice.client !== shown.client) driver.choice = choice;
    drawLaterPacket(false);
    const mayReachLeg = outcome === 'pending' && !last.crossing && !failedLeg(last);
    if (player.hasLegs && !mayReachLeg && !hasPicture(last, useTrafficTab.getState().leg))
      setLeg(failedLeg(last) ?? drawnLegs(last).at(-1));
    // Opening a leg without a request forgets the call, so it is set afterwards.
    driver.call = repeatOf(last);
    if (requests.length > 1 && outcome !== 'resolved') player.run(requests);
    else player.play(last);
  }
}

let following: Following | undefined;

function close(): void {
  if (!following) return;
  following.end();
  following = undefined;
  setCaptionLink(undefined);
  closeRules();
  chooseParties(driver.choice);
  // A request in the past would begin a branch.
  if (!readCluster().past?.inPast && !isRevisiting()) endCase();
}

useView.subscribe(({ view }, was) => {
  if (was.view === 'traffic' && view !== 'traffic') close();
});

/**
 * Follows the cluster until the view is left. Returns the function to call when its component
 * unmounts, which also happens when a presentation begins or ends.
 */
export function followCluster(): () => void {
  following ??= new Following();
  return () => {
    if (useView.getState().view !== 'traffic') close();
  };
}
