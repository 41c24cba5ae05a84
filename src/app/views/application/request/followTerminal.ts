import type { TraceMark } from '../../../../protocol/journey.ts';
import { session } from '../../../base/session/session.ts';
import { readCluster } from '../../../base/stores/clusterStore.ts';
import { usePlayback } from '../../../base/stores/playback.ts';
import { readTime } from '../../../base/stores/timeStore.ts';
import { player } from './JourneyPlayer.ts';
import { useRequest } from './requestStore.ts';

/** Time between two readings of a cluster whose clock runs, ms. */
const READ_MS = 400;

const START: TraceMark = { since: 0, after: 0 };

/** Draws the requests that the user types into the terminal. */
class TerminalRequests {
  #mark = START;
  #epoch = readCluster().epoch;
  #now = -1;
  #isReading = false;
  /** The root of a request whose client still waits, or 0. */
  #open = 0;
  /** Requests before this root are old. */
  #from = 0;

  /** Starts to read; of earlier requests, only that of the present story is drawn. Returns how to end. */
  follow(): () => void {
    this.#from = usePlayback.getState().story?.root ?? 0;
    const timer = window.setInterval(() => readTime().now !== this.#now && this.#tick(), READ_MS);
    // The story's first packet must not wait for the timer, or it would get a caption.
    const stop = usePlayback.subscribe(({ story }, was) => {
      if (story !== was.story && story?.hops.at(-1)?.code.startsWith('packet')) this.#tick();
    });
    this.#tick();
    return () => {
      window.clearInterval(timer);
      stop();
    };
  }

  #tick(): void {
    if (this.#isReading || useRequest.getState().sending || usePlayback.getState().seeking) return;
    this.#isReading = true;
    this.#now = readTime().now;
    // A reading fails when the cluster is replaced, and the next one is of the new cluster.
    void this.#read()
      .catch(() => undefined)
      .then(() => (this.#isReading = false));
  }

  async #read(): Promise<void> {
    const { epoch } = readCluster();
    const hasJumped = epoch !== this.#epoch;
    if (hasJumped) [this.#epoch, this.#mark, this.#open, this.#from] = [epoch, START, 0, 0];
    const { root, mark } = await session.order({ ask: 'typedRequest', ...this.#mark });
    this.#mark = mark;
    if (!hasJumped && root >= this.#from && root > player.root) this.#open = root;
    if (this.#open < player.root) this.#open = 0;
    if (this.#open > 0) await this.#draw(this.#open);
  }

  /** A request that was dropped is drawn at once, although its client still waits. */
  async #draw(root: number): Promise<void> {
    const journey = await session.order({ ask: 'journey', root });
    const { journey: shown, sending, tried } = useRequest.getState();
    const waits = journey?.outcome === 'pending';
    if (!waits) this.#open = 0;
    if (!journey) return player.withdraw(root);
    if (sending || root < player.root) return;
    if (tried[0]?.root !== root) {
      player.expect(root);
      if (!waits || journey.stops.at(-1)?.last) player.play(journey);
    } else if (!waits) {
      if (shown?.root === root) player.play(journey);
      else player.record(journey);
    }
  }
}

const requests = new TerminalRequests();

/** Draws the terminal's requests until the returned function is called. */
export function followTerminal(): () => void {
  return requests.follow();
}
