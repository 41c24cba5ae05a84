// The only file that changes the URL of the running page.

let written = '';
let isLocked = false;

/** Ignores changes, or takes them again. An item that is being left must not write to the next one's entry. */
export function lockUrl(locks: boolean): void {
  isLocked = locks;
}

function write(method: 'pushState' | 'replaceState', url: URL | string, state: unknown): boolean {
  if (isLocked) return true;
  const { href } = new URL(url, window.location.href);
  // Browsers allow about 100 changes in ten seconds. After that Safari throws, and Chrome ignores them.
  try {
    window.history[method](state, '', href);
  } catch {
    return false;
  }
  written = href;
  return window.location.href === href;
}

/** Changes the current entry of the browser's history. Returns false if the browser refuses. */
export function replaceUrl(url: URL | string, state: unknown = window.history.state): boolean {
  return write('replaceState', url, state);
}

/** Adds an entry to the browser's history. Returns false if the browser refuses. */
export function pushUrl(url: URL, state: unknown): boolean {
  return write('pushState', url, state);
}

/** Returns the URL that was written last, which Back and Forward do not change. */
export function writtenUrl(): string {
  return written;
}

/** Opens a fragment as if the user had entered it. Inside another page, it adds nothing to the history. */
export function openFragment(hash: string): void {
  if (window.top === window.self) window.location.hash = hash;
  else window.location.replace(hash);
}
