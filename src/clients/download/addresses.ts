/** The one host from which files are downloaded. */
export const DOWNLOAD_HOST = 'raw.githubusercontent.com';

/** The variable that names a mirror of that host, or turns downloads off. */
export const BASE_VARIABLE = 'KUBARIUM_DOWNLOAD_BASE';

const EXAMPLES = '/kubernetes/website/main/content/en';

/** Owner, repository, revision and a file's path. An escaped slash could leave a mirror's folder. */
const FILE_PATH = /^(?!.*%(?:2f|5c))(?:\/[^/]+){4,}$/i;

function parsed(address: string): URL | undefined {
  try {
    const url = new URL(address);
    return /^https?:$/.test(url.protocol) && url.username + url.password === '' ? url : undefined;
  } catch {
    return undefined;
  }
}

function mapped({ host, pathname }: URL): string | undefined {
  if (host === DOWNLOAD_HOST) return pathname;
  if (/^(?:www\.)?(?:k8s|kubernetes)\.io$/.test(host))
    return pathname.startsWith('/examples/') ? EXAMPLES + pathname : undefined;
  if (!/^(?:www\.)?github\.com$/.test(host)) return undefined;
  const [, repository, file] = /^(\/[^/]+\/[^/]+)\/(?:blob|raw)(\/.*)/.exec(pathname) ?? [];
  return repository && repository + file;
}

/** Returns the path of an address's file on `DOWNLOAD_HOST`; undefined if that host does not have it. */
export function pathOnHost(address: string): string | undefined {
  const url = parsed(address);
  const path = url && mapped(url);
  return path && FILE_PATH.test(path) ? path : undefined;
}

/** Returns the last part of an address's path. */
export function fileNameIn(address: string): string {
  return address.replace(/[?#].*/s, '').replace(/.*\//s, '');
}

/**
 * Returns the address that a file's path is added to, for a value of `BASE_VARIABLE`; '' for `off`.
 * Throws for a value that is no plain address: it becomes a part of the page's policy.
 */
export function downloadBase(setting: string | undefined): string {
  if (setting === 'off') return '';
  const url = parsed(setting || `https://${DOWNLOAD_HOST}`);
  if (url && /^[\w:/.~%-]+$/.test(url.href)) return url.href.replace(/\/+$/, '');
  throw new Error(
    `${BASE_VARIABLE} must be "off" or an address such as https://mirror.example/raw, not "${setting}"`,
  );
}
