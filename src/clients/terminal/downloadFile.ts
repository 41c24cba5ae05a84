import { DOWNLOAD_HOST, fileNameIn, pathOnHost } from '../download/addresses.ts';
import { DownloadError } from '../download/DownloadError.ts';
import { fromBytes } from '../../engine/go/bytes.ts';
import type { Workstation } from './Workstation.ts';

/** Returns the content of the file at an address. Rejects with `DownloadError`. */
export async function downloadFile(
  { node, downloads }: Workstation,
  address: string,
  signal: AbortSignal,
): Promise<string> {
  const path = pathOnHost(address);
  if (node) throw new DownloadError({ reason: 'node' });
  if (path === undefined) throw new DownloadError({ reason: 'elsewhere' });
  if (!downloads) throw new DownloadError({ reason: 'absent' });
  return fromBytes(await downloads.fetch(path, signal));
}

/** Returns the lines that say how else the user can get a file that was not downloaded. */
export function downloadHints(
  { downloads }: Workstation,
  address: string,
  { reason }: DownloadError['failure'],
): string {
  if (!downloads || /^(?:flag|node|missing|large)$/.test(reason)) return '';
  if (
    reason === 'elsewhere' &&
    /^https?:\/\/(?:www\.)?(?:k8s|kubernetes)\.io\/.*\.ya?ml$/.test(address)
  )
    return `hint: check the URL. The examples in the Kubernetes documentation are under https://k8s.io/examples/\n`;
  const only = `hint: this terminal can download only files from k8s.io/examples and GitHub repositories, which it fetches from ${DOWNLOAD_HOST}\n`;
  const byHand = downloads.hint(fileNameIn(address) || 'FILE', reason);
  return reason === 'elsewhere' ? only + byHand : byHand;
}
