import type { ToWorker } from '../../protocol/messages.ts';
import type { Order } from '../../protocol/orders.ts';

/** The files in `worker/answers` that the build moves to the third download. */
export const PICTURE_READERS = [
  'time/overTime.ts',
  'time/timeAnswer.ts',
  'time/trialRecording.ts',
  'failover/losses.ts',
  'image/imageOrigin.ts',
  'scenes/probing.ts',
  'service/serviceAccess.ts',
  'service/serviceSettings.ts',
  'storage/storageAnswer.ts',
];

/** The questions that call these files. */
const PICTURE_QUESTIONS: ReadonlySet<Order['ask']> = new Set([
  'overTime',
  'endOverTime',
  'recordTrial',
  'trialRecording',
  'losses',
  'imageOrigin',
  'probing',
  'serviceAccess',
  'storage',
]);

/**
 * Starts the worker's third download at the first question that needs it, and queues such questions
 * until it has arrived. Other messages overtake them, so a failed download does not block the cluster.
 */
export class PictureQuestions {
  readonly #deliver: (message: ToWorker) => void;
  readonly #download: () => Promise<void>;
  readonly #queue: ToWorker[] = [];
  #isReleased = false;

  constructor(deliver: (message: ToWorker) => void, download: () => Promise<void>) {
    this.#deliver = deliver;
    this.#download = download;
  }

  receive(message: ToWorker): void {
    if (this.#isReleased || message.type !== 'order' || !PICTURE_QUESTIONS.has(message.order.ask))
      return this.#deliver(message);
    if (this.#queue.push(message) === 1) void this.#download().then(() => this.#release());
  }

  #release(): void {
    this.#isReleased = true;
    for (const message of this.#queue.splice(0)) this.#deliver(message);
  }
}
