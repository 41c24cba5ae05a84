/** By URL, whether a file has arrived. A failure is forgotten, so the next request tries again. */
let linked: Map<string, Promise<boolean>> | undefined;

/** Returns whether a built file is a stylesheet. */
export const isStyle = (file: string): boolean => file.endsWith('.css');

function linkedByPage(): Map<string, Promise<boolean>> {
  const links = document.querySelectorAll<HTMLLinkElement>('link[rel=stylesheet]');
  return new Map([...links].map(({ href }) => [href, Promise.resolve(true)]));
}

/**
 * Adds a stylesheet, or fetches a script without running it. Resolves to whether it has arrived.
 * Once a stylesheet is linked twice, Chromium restyles the page and reloads its fonts for every new link.
 */
export function linkFile(href: string, fetchPriority: RequestPriority = 'auto'): Promise<boolean> {
  const files = (linked ??= linkedByPage());
  const known = files.get(href);
  if (known) return known;
  const link = document.createElement('link');
  const rel = isStyle(href) ? 'stylesheet' : 'modulepreload';
  const arrival = new Promise<boolean>((resolve) => {
    link.addEventListener('load', () => resolve(true));
    link.addEventListener('error', () => {
      link.remove();
      files.delete(href);
      resolve(false);
    });
  });
  files.set(href, arrival);
  document.head.append(Object.assign(link, { rel, crossOrigin: '', fetchPriority, href }));
  return arrival;
}
