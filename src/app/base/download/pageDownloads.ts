import i18next from 'i18next';
import type { TextKey } from '../kit/translate.ts';
import { computedKey, translate } from '../kit/translate.ts';
import { DownloadError } from '../../../clients/download/DownloadError.ts';
import type { Downloads } from '../../../clients/download/Downloads.ts';
import { fetchFile } from '../../../clients/download/fetchFile.ts';
import { loadTexts } from '../kit/loadTexts.ts';
import type { DownloadCause } from '../stores/downloadStore.ts';
import { hasConsent, readConsent } from './consent.ts';

/** Is set by the build. */
declare const DOWNLOAD_BASE: string;

/** The address of the host or its mirror; '' if the page was built without downloads. */
export const PAGE_BASE = DOWNLOAD_BASE;

/** The page around a block decides what the user sees of it. */
function isBlock(): boolean {
  return window.top !== window || new URLSearchParams(window.location.search).has('embed');
}

/** Downloads a file after the user's consent. Rejects with `DownloadError`. */
export async function downloadInPage(
  path: string,
  given: DownloadCause,
  signal?: AbortSignal,
): Promise<Uint8Array<ArrayBuffer>> {
  if (PAGE_BASE === '') throw new DownloadError({ reason: 'off' });
  const { host } = new URL(PAGE_BASE);
  const cause = given === 'user' && isBlock() ? 'page' : given;
  if (!(await hasConsent({ host, path, cause }, signal)))
    throw new DownloadError({ reason: 'declined', host });
  return fetchFile(PAGE_BASE, path, signal);
}

/** A question that was closed, or that was about one file, is asked again anyway. */
const isRefusalKept = (reason: string): boolean =>
  reason === 'declined' && readConsent().typed === false;

/** Returns the downloads of a shell. Without `isTyped`, each new address is asked for. */
export function pageDownloads(isTyped: (path: string) => boolean = () => false): Downloads {
  return {
    fetch: (path, signal) => downloadInPage(path, isTyped(path) ? 'user' : 'page', signal),
    hint: (name, reason) =>
      isRefusalKept(reason)
        ? 'hint: you chose not to allow downloads. To be asked again, click ? at the top right, then "Take back"\n'
        : `hint: download the file in another browser tab and drop it on this page, or run "vi ${name}" and paste its contents\n`,
  };
}

/** Returns the sentence for a failed download in the page's language. Throws any other error again. */
export async function explainDownload(error: unknown): Promise<string> {
  if (!(error instanceof DownloadError)) throw error;
  const { failure, message } = error;
  const keys: TextKey[] = [computedKey(`download:failed.${failure.reason}`)];
  if (isRefusalKept(failure.reason)) keys.push('download:again');
  return loadTexts(i18next.language, ['download']).then(
    () => keys.map((key) => translate(key, { replace: failure })).join(' '),
    () => message,
  );
}
