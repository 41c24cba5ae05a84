/** The longest host name that a listener or a route can have. */
const NAME_MAX = 253;

/** Returns whether a pattern includes a name or a narrower pattern. '' includes all; `*` represents one or more labels. */
export function covers(pattern: string, name: string): boolean {
  if (pattern === '' || pattern === name) return true;
  return pattern[0] === '*' && name.length >= pattern.length && name.endsWith(pattern.slice(1));
}

/** Returns the names for which a route answers on a listener. */
export function commonHostnames(listener: string, route: readonly string[]): readonly string[] {
  if (route.length === 0) return [listener];
  const common = route.flatMap((name) =>
    covers(listener, name) ? name : covers(name, listener) ? listener : [],
  );
  return [...new Set(common)];
}

/** Returns all patterns that cover a host, the most specific first. */
export function patternsOf(host: string): readonly string[] {
  const patterns = [host];
  const first = Math.max(1, host.length - NAME_MAX);
  for (let dot = host.indexOf('.', first); dot >= 0; dot = host.indexOf('.', dot + 1))
    patterns.push(`*${host.slice(dot)}`);
  return [...patterns, ''];
}
