import type { Frame, Reply, ToPage, ToWorker } from '../../protocol/messages.ts';
import type { Order, Results } from '../../protocol/orders.ts';
import type { Answers } from '../../protocol/questions.ts';
import { scenarioConfig } from '../../course/scenarios/scenarios.ts';
import type { Host } from '../../worker/Host.ts';
import { Refusal } from '../../worker/run/Refusal.ts';
import { testHost } from './testHost.ts';

/** A Pod for tests, and where Pods are created. */
export const POD = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'ubuntu' },
  spec: { containers: [{ name: 'ubuntu', image: 'ubuntu:20.04' }] },
};
export const PODS = '/api/v1/namespaces/default/pods';

/** A test double of the page. It drives a host with a fake clock, 10 ms per slice. */
export class HostPage {
  readonly messages: ToPage[] = [];
  readonly host: Host;
  /** Time that passes between two readings of the clock, ms. */
  lookMs = 0.001;
  #ms = 0;
  #id = 0;

  constructor(scenario = 'default', paused = true) {
    this.host = testHost(
      (m) => this.messages.push(structuredClone(m)),
      () => (this.#ms += this.lookMs),
    );
    const config = scenarioConfig(scenario, 5);
    this.order({ ask: 'start', config, paused, pace: 1 });
  }

  send(m: ToWorker): void {
    this.host.receive(structuredClone(m));
  }

  slices(n: number): void {
    for (let i = 0; i < n; i++) {
      this.#ms += 10;
      this.host.slice();
    }
  }

  order<A extends Order['ask']>(order: Extract<Order, { ask: A }>): Results[A] {
    const id = ++this.#id;
    this.send({ type: 'order', id, order });
    for (let i = 0; i < 10_000; i++) {
      const m = this.messages.find((x) => 'id' in x && x.id === id && x.type !== 'stream');
      if (m?.type === 'done') return m.value as Results[A];
      if (m?.type === 'failed') throw new Refusal(m.code, `${m.code}: ${m.message}`);
      this.slices(1);
    }
    throw new Error(`no answer to ${order.ask}`);
  }

  hash(): Answers['hash'] {
    return this.order({ ask: 'hash' });
  }

  call(method: string, path: string, body?: unknown, headers: Record<string, string> = {}): Reply {
    const id = ++this.#id;
    this.send({ type: 'call', id, method, path, body, headers, run: true });
    for (let i = 0; i < 10_000; i++) {
      const m = this.messages.find((x) => x.type === 'reply' && x.id === id);
      if (m) return m as Reply;
      this.slices(1);
    }
    throw new Error(`no answer to ${method} ${path}`);
  }

  /** Acknowledges the frame in flight and requests the next one. */
  frames(): Frame[] {
    this.send({ type: 'drawn' });
    this.host.frame();
    this.send({ type: 'drawn' });
    return this.messages.filter((m) => m.type === 'frame');
  }
}
