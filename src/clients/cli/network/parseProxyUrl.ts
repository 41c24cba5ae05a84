/**
 * Parses the URL of a proxy. It has no path, so all that precedes its last `@` is the login. Read as an
 * ordinary URL, `http://jane:12/ab@proxy` would name the host `jane:12`, and errors would print that.
 */
export function parseProxyUrl(text: string): URL | undefined {
  const escaped = text
    .trim()
    .replace(/(?<=^[a-z\d]+:\/\/).*(?=@)/is, (login) =>
      login.replace(/[/\\?#]/g, encodeURIComponent),
    );
  return URL.canParse(escaped) ? new URL(escaped) : undefined;
}
