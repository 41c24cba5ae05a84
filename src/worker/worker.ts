import { isKeepOrder } from '../protocol/keeping.ts';
import type { ToPage, ToWorker } from '../protocol/messages.ts';
import { PROTOCOL_VERSION } from '../protocol/messages.ts';
import { fetchQuestions } from './fetchQuestions.ts';
import { Host } from './Host.ts';
import { Visits } from './keep/Visits.ts';
import { errorText } from './run/Refusal.ts';

declare const self: DedicatedWorkerGlobalScope;

/** Polling interval of an idle worker, ms. */
const IDLE_MS = 4;

const post = (m: ToPage): void => self.postMessage(m);
const clock = (): number => performance.now();
const host = new Host(post, clock, fetchQuestions);
const visits = new Visits(host, post, clock);

let framed = 0;

function fail(error: unknown): void {
  self.postMessage({ type: 'crash', message: errorText(error), keyframe: -1 });
}

/** Schedules slices through a channel, so that page messages are handled between them. */
const channel = new MessageChannel();

/** Timer for an idle worker's next poll. */
let idle: ReturnType<typeof setTimeout> | undefined;

function take(m: ToWorker): void {
  try {
    if (m.type === 'order' && isKeepOrder(m.order)) void visits.receive(m.id, m.order).catch(fail);
    else visits.pass(m);
    if (m.type === 'pause') visits.pause();
  } catch (error) {
    fail(error);
  }
  if (idle !== undefined && host.busy) wake();
}

self.onmessage = ({ data }: MessageEvent<ToWorker>) => take(data);

function wake(): void {
  clearTimeout(idle);
  idle = undefined;
  channel.port2.postMessage(0);
}

channel.port1.onmessage = () => {
  try {
    const now = performance.now();
    const urgent = host.slice();
    visits.turn();
    if ((urgent || now - framed > host.frameApart) && host.frame()) framed = now;
  } catch (error) {
    fail(error);
  }
  if (visits.busy || (host.busy && host.rest === 0)) channel.port2.postMessage(0);
  else idle = setTimeout(wake, host.busy ? host.rest : IDLE_MS);
};
channel.port2.postMessage(0);
setInterval(() => post({ type: 'alive' }), 1000);
self.postMessage({ type: 'ready', version: PROTOCOL_VERSION });
