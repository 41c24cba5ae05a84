const LOOPBACK = /^https?:\/\/(([^/]+\.)?localhost|0\.0\.0\.0|127\.[\d.]+|\[::1\])[:/]/;

/** Returns whether a URL works only on this machine. */
export function isLoopback(url: string): boolean {
  return LOOPBACK.test(url);
}
