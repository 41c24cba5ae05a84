import type { TraceMark } from '../../../../protocol/journey.ts';
import type { Answers } from '../../../../protocol/questions.ts';
import { repeatAsking } from '../../../base/session/repeatAsking.ts';
import { session } from '../../../base/session/session.ts';
import { readCluster } from '../../../base/stores/clusterStore.ts';
import { usePlayback } from '../../../base/stores/playback.ts';
import { player } from './JourneyPlayer.ts';
import { useRequest } from './requestStore.ts';

/** Time between two readings of a cluster whose clock runs, ms. */
const READ_MS = 400;

const START: TraceMark = { since: 0, after: 0 };

interface Reading {
  readonly mark: TraceMark;
  /** The root of a request to draw, or 0, and its journey if it was sent. */
  readonly root: number;
  readonly journey: Answers['journey'] | undefined;
}

/** Draws the requests that the user types into the terminal. */
class TerminalRequests {
  #mark = START;
  #epoch = readCluster().epoch;
  /** The root of a request whose client still waits, or 0. */
  #open = 0;
  /** Requests before this root are old. */
  #from = 0;

  /** Starts to read; of earlier requests, only that of the present story is drawn. Returns how to end. */
  follow(): () => void {
    this.#from = usePlayback.getState().story?.root ?? 0;
    const { refresh, refreshSoon, stop } = repeatAsking(
      () => this.#read(),
      (reading) => reading && this.#take(reading),
      { restMs: READ_MS, followsClock: () => this.#open > 0 },
    );
    const stops = [
      stop,
      // The story's first packet must not wait for the rest, or it would get a caption.
      usePlayback.subscribe(({ story }, was) => {
        if (story !== was.story && story?.hops.at(-1)?.code.startsWith('packet')) refresh();
      }),
      useRequest.subscribe(({ sending }, was) => was.sending && !sending && refreshSoon()),
    ];
    return () => stops.forEach((end) => end());
  }

  async #read(): Promise<Reading | undefined> {
    if (useRequest.getState().sending) return undefined;
    const hasJumped = readCluster().epoch !== this.#epoch;
    const typed = await session.order({ ask: 'typedRequest', ...(hasJumped ? START : this.#mark) });
    const isNew = typed.root >= this.#from && typed.root > player.root;
    const open = isNew ? typed.root : this.#open;
    const root = hasJumped || open < player.root ? 0 : open;
    const journey = root > 0 ? await session.order({ ask: 'journey', root }) : undefined;
    return { mark: typed.mark, root, journey };
  }

  #take({ mark, root, journey }: Reading): void {
    const { epoch } = readCluster();
    if (epoch !== this.#epoch) this.#from = 0;
    [this.#epoch, this.#mark, this.#open] = [epoch, mark, root];
    if (root > 0) this.#draw(root, journey);
  }

  /** A request that was dropped is drawn at once, although its client still waits. */
  #draw(root: number, journey: Reading['journey']): void {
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
