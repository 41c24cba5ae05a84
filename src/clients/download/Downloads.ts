import type { DownloadFailure } from './DownloadError.ts';

/** How a terminal gets files from the internet. Its owner decides about consent. */
export interface Downloads {
  /** Returns the line that says how else the user can give the terminal a file. */
  readonly hint: (name: string, reason: DownloadFailure['reason']) => string;
  /** Returns the file at a result of `pathOnHost`. Rejects with `DownloadError`. */
  readonly fetch: (path: string, signal?: AbortSignal) => Promise<Uint8Array>;
}
