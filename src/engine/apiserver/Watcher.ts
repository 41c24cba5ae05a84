import type { OutputMedia } from './negotiate.ts';
import type { Requirement } from '../api/helpers/Requirement.ts';
import type { CallingPod } from '../api/Request.ts';

/** An open watch. */
export interface Watcher {
  /** Actor of the client and the id of its call. */
  readonly client: number;
  readonly call: number;
  /** The client, if the server holds the watch for a Pod. */
  readonly pod?: CallingPod;
  readonly resource: string;
  /** Prefix of the watched keys. */
  readonly prefix: string;
  readonly labels: readonly Requirement[];
  readonly fields: readonly Requirement[];
  readonly bookmarks: boolean;
  /** Changes up to this revision are skipped. */
  readonly after: number;
  readonly media: OutputMedia;
  readonly include: string;
  /** The requested version, when it differs from the stored one: `events.k8s.io/v1`. */
  readonly version?: string;
  /** For Table output: true once the columns were sent, with the first event. */
  readonly told: boolean;
}
