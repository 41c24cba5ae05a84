import type { Actor } from '../../sim/Actor.ts';
import { MS, SECOND } from '../../sim/time.ts';
import type { CaptureRequest } from '../client/NetRequest.ts';
import type { Finding } from '../client/NetTask.ts';
import type { Then } from '../client/Then.ts';
import type { Sighting } from '../interfaces/Sighting.ts';
import type { Capture, Captured, CapturedPacket } from './Capture.ts';
import { selects } from './PacketFilter.ts';

/** The packets that a capture holds between two reads. */
const BUFFER_PACKETS = 200;

/** A reader gets the packets of this time together. */
const BATCH_US = 200 * MS;

/** A read returns after this time even without packets, and a capture that is not read again ends. */
const IDLE_US = 60 * SECOND;

const NO_CONNECTION = {
  outcome: 'ok',
  asked: [],
  server: '',
  ip: '',
  localIP: '',
  localPort: 0,
  resolvedUs: 0,
  connectedUs: 0,
  totalUs: 0,
} as const;

function sees({ pod, request }: Capture, s: Sighting): boolean {
  const isThere = pod === s.pod && (request.device === 'any' || request.device === s.device);
  return isThere && selects(request.filter, s.packet);
}

/** The packet captures of a kernel. Models: packet(7), with a ring buffer that drops when it is full */
export class Captures {
  readonly #actor: Actor;
  readonly #state: { captures: readonly Capture[] };

  constructor(actor: Actor, state: { captures: readonly Capture[] }) {
    this.#actor = actor;
    this.#state = state;
  }

  /** Starts a capture and answers at once, or waits for the next packets of a running one. */
  read(request: CaptureRequest, pod: string, reader: Then, newId: number): void {
    const known = this.#state.captures.find(({ id }) => id === request.id);
    if (known) this.#wait({ ...known, reader }, known.packets.length > 0 ? BATCH_US : IDLE_US);
    else
      this.#wait(
        { id: newId, packets: [], dropped: 0, request, pod, reader, owner: reader, dueAt: 0 },
        0,
      );
  }

  /** Ends the captures whose process or machine has ended. */
  close(hasEnded: (capture: Capture) => boolean): void {
    for (const capture of this.#state.captures.filter(hasEnded)) {
      this.#actor.sim.changes(this.#actor);
      this.#state.captures = this.#state.captures.filter((other) => other !== capture);
      // The terminal outlives both, and would wait for its response forever.
      if (capture.reader?.what === 'kubectl.fetched') this.answer(capture.reader);
    }
  }

  /** Offers a packet to all captures. */
  add(packet: CapturedPacket): void {
    const isPromiscuous = ({ request }: Capture) =>
      request.isPromiscuous && request.device === packet.device;
    if (packet.isSwitched && !this.#state.captures.some(isPromiscuous)) return;
    for (const capture of this.#state.captures) {
      if (!sees(capture, packet)) continue;
      const { packets, dropped, reader } = capture;
      if (packets.length >= BUFFER_PACKETS) this.#put({ ...capture, dropped: dropped + 1 });
      else if (reader && packets.length === 0)
        this.#wait({ ...capture, packets: [packet] }, BATCH_US);
      else this.#put({ ...capture, packets: [...packets, packet] });
    }
  }

  /** Hands the buffers that are due to their readers, and ends the captures that have none. */
  deliver(): void {
    const { now } = this.#actor;
    this.#state.captures = this.#state.captures.filter((c) => c.reader || c.dueAt > now);
    for (const capture of this.#state.captures) {
      const { id, packets, dropped, reader, dueAt } = capture;
      if (!reader || dueAt > now) continue;
      this.answer(reader, { id, dropped, packets: packets.toSorted((a, b) => a.at - b.at) });
      this.#wait({ ...capture, packets: [], dropped: 0, reader: null }, IDLE_US);
    }
  }

  /** Resumes a reader; without `captured` its device does not exist. */
  answer({ actor, what, data }: Then, captured?: Captured): void {
    const { sim } = this.#actor;
    const finding: Finding = { ...NO_CONNECTION, captured };
    sim.schedule(sim.actor(actor), sim.now, what, { task: 0, data: data as never, finding });
  }

  #wait(capture: Capture, us: number): void {
    this.#put({ ...capture, dueAt: this.#actor.now + us });
    this.#actor.after(us, 'kernel.deliverCaptures', undefined);
  }

  #put(capture: Capture): void {
    this.#actor.sim.changes(this.#actor);
    const others = this.#state.captures.filter(({ id }) => id !== capture.id);
    this.#state.captures = [...others, capture];
  }
}
