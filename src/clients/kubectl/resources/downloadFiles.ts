import { fileNameIn, pathOnHost } from '../../download/addresses.ts';
import { DownloadError } from '../../download/DownloadError.ts';
import type { Invocation } from '../cli/Command.ts';
import { KubectlError, quoted } from '../../../engine/kubectl/errors.ts';
import { AFTER_KUBEADM, notNeededHint, POD_NETWORKS } from '../client/notNeeded.ts';
import { builtInManifest } from './builtInManifest.ts';

async function download({ env }: Invocation, url: string): Promise<string> {
  const refusal = (why: string) => new KubectlError(`unable to read URL ${quoted(url)}: ${why}`);
  if (POD_NETWORKS.test(pathOnHost(url) ? fileNameIn(url) : url))
    throw refusal(`not modelled: this Pod network.\n${notNeededHint(url)}${AFTER_KUBEADM}`);
  try {
    if (!env.download) throw new DownloadError({ reason: 'absent' });
    return await env.download.file(url);
  } catch (error) {
    if (!(error instanceof DownloadError)) throw error;
    const hints = notNeededHint(fileNameIn(url)) || env.download?.hints(url, error.failure);
    throw refusal(`${error.message}\n${hints ?? ''}`.trimEnd());
  }
}

/** Downloads the addresses of `-f`. In the returned invocation they are read as files are. */
export async function downloadFiles(c: Invocation): Promise<Invocation> {
  const contents = new Map<string, string>();
  for (const url of c.flags.list('filename'))
    if (/^https?:\/\//.test(url) && builtInManifest(url) === undefined)
      contents.set(url, await download(c, url));
  if (contents.size === 0) return c;
  const readFile = (path: string) => contents.get(path) ?? c.env.readFile?.(path);
  return { ...c, env: { ...c.env, readFile } };
}
