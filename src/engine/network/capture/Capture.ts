import type { CaptureRequest } from '../client/NetRequest.ts';
import type { Then } from '../client/Then.ts';
import type { Sighting } from '../interfaces/Sighting.ts';

/** A packet in the buffer of a capture. Its `at` is the cluster's time. */
export interface CapturedPacket extends Sighting {
  /** What tcpdump prints after the addresses. */
  readonly summary: string;
}

/** What a capture has collected since it was last read. */
export interface Captured {
  readonly id: number;
  readonly packets: readonly CapturedPacket[];
  /** The packets for which the buffer had no room. */
  readonly dropped: number;
}

/** A running capture, in the state of its kernel. */
export interface Capture extends Captured {
  readonly request: CaptureRequest;
  /** The address of the Pod in which it runs; '' on the node. */
  readonly pod: string;
  /** The process that has started it. */
  readonly owner: Then;
  /** The process that waits for packets. */
  readonly reader: Then | null;
  /** When the reader gets the buffer. Without a reader the capture ends then. */
  readonly dueAt: number;
}
