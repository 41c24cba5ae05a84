/** Returns the page's path as a relative URL. One that begins with two slashes would be read as a host. */
export function pagePath(): string {
  return window.location.pathname.replace(/^(?=\/\/)/, '/.');
}
