import { pipeline } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { DownloadError } from '../../download/DownloadError.ts';
import type { FileResponse } from '../../download/fetchFile.ts';
import { DOWNLOAD_LIMITS } from '../../download/fetchFile.ts';
import { proxyFromEnvironment } from './proxyFromEnvironment.ts';
import { ProxyError, sendGet } from './sendGet.ts';

/** Sends the request of a download. Unlike Node's `fetch`, it uses the proxy that kubectl would use. */
export async function sendDownload(url: URL, signal: AbortSignal): Promise<FileResponse> {
  const proxy = proxyFromEnvironment(url);
  const response = await sendGet(url, {
    headers: { 'User-Agent': 'kubarium', 'Accept-Encoding': 'gzip' },
    proxy,
    idleMs: DOWNLOAD_LIMITS.ms,
    signal,
  }).catch((error: Error) => {
    if (!proxy || signal.aborted) throw error;
    // A proxy that inspects TLS shows up as an error about the host's certificate.
    const { message } = error instanceof ProxyError ? error : new ProxyError(proxy, error);
    throw new DownloadError({ reason: 'proxy', host: url.host, detail: message });
  });
  const isCompressed = response.headers['content-encoding'] === 'gzip';
  // An error in the pipeline reaches the reader of the body, so the callback has nothing to do.
  const body = isCompressed ? pipeline(response, createGunzip(), () => undefined) : response;
  return { status: response.statusCode ?? 0, body };
}
