const SECOND_NS = 1_000_000_000n;

const UNITS_NS: Readonly<Record<string, bigint>> = {
  ns: 1n,
  us: 1000n,
  µs: 1000n,
  μs: 1000n,
  ms: 1_000_000n,
  s: SECOND_NS,
  m: 60n * SECOND_NS,
  h: 3600n * SECOND_NS,
};

/** A number and its unit. Go takes both the micro sign and the Greek letter mu. */
const PART = /(?=\.?\d)(\d*)(?:\.(\d*))?(ns|us|µs|μs|ms|s|m|h)/y;

/**
 * Parses a duration (`1h30m`, `-1.5s`, `0`) into ns. Returns undefined if it is invalid.
 * Models: time.ParseDuration
 */
export function goDurationNs(text: string): bigint | undefined {
  const parts = text.replace(/^[+-]/, '');
  if (parts === '0') return 0n;
  let ns = 0n;
  PART.lastIndex = 0;
  do {
    const [, whole = '', fraction = '', name] = PART.exec(parts) ?? [];
    if (name === undefined) return undefined;
    ns += (BigInt(whole + fraction) * UNITS_NS[name]!) / 10n ** BigInt(fraction.length);
  } while (PART.lastIndex < parts.length);
  const signed = text.startsWith('-') ? -ns : ns;
  return BigInt.asIntN(64, signed) === signed ? signed : undefined;
}

/** Parses a duration into whole µs, the unit of virtual time. Returns undefined if it is invalid. */
export function goDuration(text: string): number | undefined {
  const ns = goDurationNs(text);
  return ns === undefined ? undefined : Number((ns + (ns < 0n ? -500n : 500n)) / 1000n);
}

/**
 * Formats a duration of whole µs as Go prints it, `1m30s`, `500ms`.
 * Models: time.Duration String
 */
export function durationText(us: number): string {
  if (us === 0) return '0s';
  const sign = us < 0 ? '-' : '';
  const all = Math.abs(us);
  if (all < 1_000) return `${sign}${all}µs`;
  if (all < 1_000_000) return `${sign}${all / 1_000}ms`;
  const hours = Math.floor(all / 3_600_000_000);
  const minutes = Math.floor(all / 60_000_000) % 60;
  const seconds = `${(all % 60_000_000) / 1_000_000}s`;
  if (hours > 0) return `${sign}${hours}h${minutes}m${seconds}`;
  return minutes > 0 ? `${sign}${minutes}m${seconds}` : `${sign}${seconds}`;
}
