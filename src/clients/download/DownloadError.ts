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
  elsewhere: 'not modelled: downloading from this URL',
  off: `downloads are turned off (${BASE_VARIABLE}=off)`,
  flag: 'a download from {{host}} needs --allow-download',
  declined: 'the download from {{host}} was not allowed',
  node: 'nodes have no internet access. Download the file on your own machine, and copy it to the node with scp',
  absent: 'this shell cannot download files',
  missing: '{{host}} has no file {{path}} (status 404)',
  refused: '{{host}} rejected the request (status {{status}})',
  busy: '{{host}} is limiting requests (status 429); wait a few minutes and try again',
  redirect:
    '{{host}} responded with a redirect, which Kubarium does not follow. Use the final URL instead',
  network: '{{host}} cannot be reached. Check your internet connection',
  proxy: '{{host}} cannot be reached through the {{detail}}',
  large: 'the file is larger than 10 MB',
  slow: '{{host}} took too long to send the file. Try again',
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
