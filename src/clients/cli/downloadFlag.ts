import { BASE_VARIABLE, DOWNLOAD_HOST, downloadBase } from '../download/addresses.ts';
import { DownloadError } from '../download/DownloadError.ts';
import type { Downloads } from '../download/Downloads.ts';
import { fetchFile } from '../download/fetchFile.ts';
import { UsageError } from './Subcommand.ts';

/** The flag that allows downloads, for `parseFlags`. */
export const DOWNLOAD_FLAG = { 'allow-download': { type: 'boolean', default: false } } as const;

/** Its lines of `--help`. */
export const DOWNLOAD_USAGE = `  --allow-download     Download k8s.io/examples and GitHub's files from ${DOWNLOAD_HOST},
                       or from the mirror that ${BASE_VARIABLE} names`;

/** Returns the function that downloads a file if the flag allows it. */
export function downloadFlag(
  isAllowed: boolean,
  setting = process.env[BASE_VARIABLE],
): Downloads['fetch'] {
  let base: string;
  try {
    base = downloadBase(setting);
  } catch (error) {
    throw new UsageError((error as Error).message, { cause: error });
  }
  return async (path, signal) => {
    if (base === '') throw new DownloadError({ reason: 'off' });
    if (!isAllowed) throw new DownloadError({ reason: 'flag', host: new URL(base).host });
    const { sendDownload } = await import('./network/sendDownload.ts');
    return fetchFile(base, path, signal, { send: sendDownload });
  };
}
