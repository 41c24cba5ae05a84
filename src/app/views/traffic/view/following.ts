import { OUTSIDE_CLIENT } from '../../../../protocol/parties.ts';
import type { RequestPath } from '../../../../protocol/requestPath.ts';
import { session } from '../../../base/session/session.ts';
import { readCluster } from '../../../base/stores/clusterStore.ts';
import { director } from '../../../base/stores/Director.ts';
import { usePlayback } from '../../../base/stores/playback.ts';
import { setTrafficTab } from '../../../base/stores/trafficTab.ts';
import { readTime } from '../../../base/stores/timeStore.ts';
import { useView } from '../../../base/stores/viewStore.ts';
import { setCaptionLink } from '../captionLink.ts';
import { endCase, experiment, player, refresh, rest } from './actions.ts';
import { seriesOf } from './RequestPlayer.ts';
import { drawLaterPacket, forgetRequest, useTraffic } from './trafficStore.ts';

/** Time between two readings of a cluster whose clock runs, ms. */
const READ_MS = 400;

/** Keeps the open view up to date with changes and requests that come from elsewhere. */
class Following {
  readonly #timer = window.setInterval(() => void this.#tick(), READ_MS);
  #isReading = false;
  #hasEnded = false;
  /** The moment that was read last, and the series of its picture. */
  #now = -1;
  #epoch = readCluster().epoch;
  #series = '';
  /** The outcomes of the requests from elsewhere that were drawn, by id. */
  #drawn = new Map<string, RequestPath['outcome']>();

  constructor() {
    if (useTraffic.getState().busy === 0) this.#forget();
    void this.#tick();
  }

  end(): void {
    this.#hasEnded = true;
    window.clearInterval(this.#timer);
  }

  get #mayDraw(): boolean {
    return !this.#hasEnded && useTraffic.getState().busy === 0;
  }

  #forget(): void {
    experiment.lastRoot = 0;
    this.#drawn.clear();
    player.startSeries(undefined);
    forgetRequest();
  }

  async #tick(): Promise<void> {
    const { now } = readTime();
    const { epoch } = readCluster();
    const isSame = now === this.#now && epoch === this.#epoch;
    if (isSame || this.#isReading || !this.#mayDraw || usePlayback.getState().seeking) return;
    if (epoch !== this.#epoch) this.#forget();
    [this.#now, this.#epoch] = [now, epoch];
    this.#isReading = true;
    // A reading fails when the cluster is replaced, and the next one is of the new cluster.
    await this.#read().catch(() => undefined);
    this.#isReading = false;
  }

  async #read(): Promise<void> {
    const before = useTraffic.getState().parties;
    const requests = await this.#foreignRequests();
    if (!this.#mayDraw) return;
    this.#draw(requests);
    await refresh();
    if (!this.#mayDraw) return;
    const { parties, setting, request } = useTraffic.getState();
    const series = setting ? seriesOf(setting) : '';
    const changed = series !== this.#series || parties?.client !== before?.client;
    this.#series = series;
    const isCurrent =
      request &&
      (requests.length > 0 || request.setting.leftover || seriesOf(request.setting) === series);
    if (isCurrent || (!changed && (request || player.explainsFailure))) return;
    player.startSeries(setting);
    rest();
  }

  /** Returns the requests of the newest command that sent packets, unless the view sent a later one. */
  async #foreignRequests(): Promise<readonly RequestPath[]> {
    const [row] = await session.order({ ask: 'trace', kinds: ['packet', 'lost'], limit: 1 });
    const { wanted } = experiment;
    if (wanted) {
      experiment.wanted = undefined;
      experiment.lastRoot = row?.root ?? 0;
      return (await session.order({ ask: 'requestPaths', ...wanted })).slice(-1);
    }
    if (!row || row.root <= experiment.lastRoot) return [];
    const all = await session.order({ ask: 'requestPaths', root: row.root });
    const fresh = all.filter((r) => this.#drawn.get(r.id) !== r.outcome);
    this.#drawn = new Map(all.map((r) => [r.id, r.outcome]));
    return fresh;
  }

  #draw(requests: readonly RequestPath[]): void {
    const last = requests.at(-1);
    if (!last) return;
    const { service, client } = last.setting;
    experiment.choice = {
      service: `${service.namespace}/${service.name}`,
      client: client.at === 'outside' ? OUTSIDE_CLIENT : `${client.namespace}/${client.name}`,
    };
    drawLaterPacket(false);
    if (requests.length > 1) player.run(requests);
    else player.play(last);
  }
}

let following: Following | undefined;

function close(): void {
  if (!following) return;
  following.end();
  following = undefined;
  setCaptionLink(undefined);
  director.scenes.unpin();
  setTrafficTab('path');
  // A request in the past would begin a branch.
  if (!readCluster().past?.inPast) endCase();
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
