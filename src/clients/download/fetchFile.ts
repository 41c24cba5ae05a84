import { DownloadError } from './DownloadError.ts';

/** The size is that of the largest manifest. The time includes the body. */
export const DOWNLOAD_LIMITS = { bytes: 10_000_000, ms: 30_000 };

/** The status and the decompressed body of a response. */
export interface FileResponse {
  readonly status: number;
  readonly body: AsyncIterable<Uint8Array<ArrayBuffer>>;
}

/** The reasons for the statuses that have a message of their own. */
const REASONS: Readonly<Record<number, 'missing' | 'busy'>> = { 404: 'missing', 429: 'busy' };

/** Safari cannot iterate over a stream. */
async function* chunksOf(response: Response): FileResponse['body'] {
  const reader = response.body?.getReader();
  for (let step = await reader?.read(); step?.value; step = await reader?.read()) yield step.value;
}

async function sendWithFetch(url: URL, signal: AbortSignal): Promise<FileResponse> {
  const response = await fetch(url.href, {
    credentials: 'omit',
    referrerPolicy: 'no-referrer',
    redirect: 'manual',
    signal,
  });
  // A browser hides the status of a redirect.
  const status = response.type === 'opaqueredirect' ? 302 : response.status;
  return { status, body: chunksOf(response) };
}

async function bytesOf({ body }: FileResponse, bytesMax: number): Promise<Uint8Array<ArrayBuffer>> {
  const chunks: Uint8Array<ArrayBuffer>[] = [];
  let length = 0;
  for await (const chunk of body) {
    length += chunk.length;
    if (length > bytesMax) throw new DownloadError({ reason: 'large' });
    chunks.push(chunk);
  }
  return new Uint8Array(await new Blob(chunks).arrayBuffer());
}

/**
 * Downloads a file from the host or its mirror: one GET without credentials, referrer or redirects.
 * Rejects with `DownloadError`, also when the signal aborts.
 */
export async function fetchFile(
  base: string,
  path: string,
  signal?: AbortSignal,
  { limits = DOWNLOAD_LIMITS, send = sendWithFetch } = {},
): Promise<Uint8Array<ArrayBuffer>> {
  const { host } = new URL(base);
  const stop = new AbortController();
  const late = AbortSignal.timeout(limits.ms);
  for (const s of [signal, late])
    s?.addEventListener('abort', () => stop.abort(), { signal: stop.signal });
  try {
    const response = await send(new URL(base + path), stop.signal);
    const { status } = response;
    if (status === 200) return await bytesOf(response, limits.bytes);
    if (Math.floor(status / 100) === 3) throw new DownloadError({ reason: 'redirect', host });
    throw new DownloadError({ reason: REASONS[status] ?? 'refused', host, path, status });
  } catch (error) {
    if (error instanceof DownloadError) throw error;
    throw new DownloadError({ reason: late.aborted ? 'slow' : 'network', host });
  } finally {
    stop.abort();
  }
}
