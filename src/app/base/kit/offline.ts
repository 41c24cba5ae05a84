/** Returns whether the user enabled data saving; only Chromium exposes this. */
export function savesData(): boolean {
  return (navigator as { connection?: { saveData?: boolean } }).connection?.saveData === true;
}

/** Registers the service worker. Browsers refuse it without HTTPS; the page then needs its server. */
export function storeForOffline(siteRoot: string): void {
  navigator.serviceWorker?.register(`${siteRoot}sw.js`).catch(() => undefined);
}
