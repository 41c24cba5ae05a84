import { BASE_VARIABLE } from './addresses.ts';

/** The facts of a failed download. */
export interface DownloadFailure {
  readonly reason: keyof typeof SENTENCES;
  readonly host?: string;
  readonly path?: string;
  readonly status?: number;
  /** What went wrong at a proxy. Only the command line knows this. */
  readonly detail?: string;
}

/** For programs. The page's own sentences are in `download.LANG.json`. */
const SENTENCES = {
  elsewhere: 'not modelled: a download from this address',
  off: `downloads are turned off (${BASE_VARIABLE}=off)`,
  flag: 'a download from {{host}} needs --allow-download',
  declined: 'the download from {{host}} was not allowed',
  node: 'a node has no internet; download the file outside of ssh',
  absent: 'this shell cannot download files',
  missing: '{{host}} has no file {{path}} (status 404)',
  refused: '{{host}} refused the request (status {{status}})',
  busy: '{{host}} is limiting requests (status 429); wait a few minutes and try again',
  redirect: '{{host}} answered with a redirect, which is not followed',
  network: '{{host}} cannot be reached; check the connection',
  proxy: '{{host}} cannot be reached through the {{detail}}',
  large: 'the file is larger than 10 MB',
  slow: '{{host}} has not sent the file in time',
};

/** A file that was not downloaded. */
export class DownloadError extends Error {
  readonly failure: DownloadFailure;

  constructor(failure: DownloadFailure) {
    const fill = (_: string, name: keyof DownloadFailure): string => String(failure[name]);
    super(SENTENCES[failure.reason].replace(/\{\{(\w+)\}\}/g, fill));
    this.failure = failure;
  }
}
