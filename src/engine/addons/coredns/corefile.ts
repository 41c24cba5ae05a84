/** The cache settings of a Corefile. */
export interface CacheRules {
  /** Maximum TTL in seconds; 0 when the plugin is absent. */
  readonly seconds: number;
  /** Zones whose answers, or whose denials, are not kept. */
  readonly notKept: { readonly success: readonly string[]; readonly denial: readonly string[] };
}

/** The plugin's default maximum TTL. */
const CACHE_SECONDS = 3600;

/**
 * Reads the plugin `cache` of a Corefile.
 * Models: coredns plugin/cache setup.go
 */
export function cacheRules(corefile: string): CacheRules {
  const lines = corefile.split('\n').map((l) => l.replace(/#.*/, '').trim());
  const at = lines.findIndex((l) => /^cache(\s|$)/.test(l));
  const notKept = { success: [] as string[], denial: [] as string[] };
  if (at < 0) return { seconds: 0, notKept };
  const seconds = Number(/^cache\s+(\d+)/.exec(lines[at]!)?.[1] ?? CACHE_SECONDS);
  if (!lines[at]!.endsWith('{')) return { seconds, notKept };
  for (const line of lines.slice(at + 1)) {
    if (line === '}') break;
    const [word, which, ...zones] = line.split(/\s+/);
    if (word !== 'disable' || (which !== 'success' && which !== 'denial')) continue;
    notKept[which].push(...(zones.length === 0 ? ['.'] : zones));
  }
  return { seconds, notKept };
}

/** Whether an answer about a name may be kept. */
export function mayKeep(r: CacheRules, name: string, found: boolean): boolean {
  if (r.seconds === 0) return false;
  const zones = r.notKept[found ? 'success' : 'denial'];
  return !zones.some((z) => z === '.' || name === z || name.endsWith(`.${z}`));
}
