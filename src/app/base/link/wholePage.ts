import type { BlockPanel } from './blockPanels.ts';

let loadedHash = '';

/** Stores the fragment with which the block starts. */
export function rememberFragment(): void {
  loadedHash = window.location.hash;
}

/** Returns the address that loaded the block. The page's own address loses a share code when it opens it. */
export function firstAddress(): URL {
  const url = new URL(window.location.href);
  url.hash = loadedHash || url.hash;
  return url;
}

/** Returns the address of the whole page with the same cluster, steps and panel. */
export function wholePage(panels: readonly BlockPanel[], look: Record<string, string>): string {
  const url = firstAddress();
  const isTraffic = (p: BlockPanel): boolean => p === 'path' || p === 'race';
  const always: readonly BlockPanel[] = ['map', 'application', 'editor', 'inspector'];
  const panel = panels.find((p) => !always.includes(p) && !isTraffic(p));
  for (const name of ['embed', 'start', 'theme', 'height', 'figure']) url.searchParams.delete(name);
  if (panel && !url.searchParams.has('panel')) url.searchParams.set('panel', panel);
  // An address without a seed would continue the reader's last visit.
  if (!url.searchParams.has('seed')) url.searchParams.set('seed', '1');
  for (const [name, value] of Object.entries(look)) url.searchParams.set(name, value);
  if (panels.some(isTraffic)) url.searchParams.set('view', 'traffic');
  return url.href;
}
