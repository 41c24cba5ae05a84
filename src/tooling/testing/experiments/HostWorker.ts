import type { TrialWorker } from '../../../course/lessons/experiment/TrialPort.ts';
import type { ToPage, ToWorker } from '../../../protocol/messages.ts';
import { testHost } from '../testHost.ts';

/** The worker of experiments in Node. As in a browser, each message is a copy and arrives in a task of its own. */
export class HostWorker implements TrialWorker {
  hasEnded = false;
  readonly #host = testHost(
    (message) => this.send(message),
    () => performance.now(),
  );
  #receive: (message: ToPage) => void = () => undefined;
  #isWorking = false;

  post(message: ToWorker): void {
    this.#host.receive(structuredClone(message));
    if (!this.#isWorking) this.#work();
  }

  listen(receive: (message: ToPage) => void): void {
    this.#receive = receive;
  }

  end(): void {
    this.hasEnded = true;
  }

  /** Sends a message to the runner. */
  send(message: ToPage): void {
    const copy = structuredClone(message);
    setImmediate(() => this.hasEnded || this.#receive(copy));
  }

  #work(): void {
    this.#isWorking = this.#host.busy && !this.hasEnded;
    if (!this.#isWorking) return;
    this.#host.slice();
    setImmediate(() => this.#work());
  }
}
