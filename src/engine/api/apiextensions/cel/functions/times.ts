import { goDurationNs } from '../../../../go/duration.ts';
import { civil, daysOf, parseRfc3339, rfc3339 } from '../../../../sim/rfc3339.ts';
import { CelError } from '../CelError.ts';
import { CelDuration, CelTimestamp } from '../CelValue.ts';

const SECOND = 1_000_000_000n;
const DAY_S = 86_400;

/** The earliest and latest valid timestamps, in seconds since 1970. */
const FIRST_S = -62_135_596_800n;
const LAST_S = 253_402_300_799n;

/** Divides towards minus infinity. */
function floorDiv(n: bigint, by: bigint): bigint {
  const q = n / by;
  return n % by < 0n ? q - 1n : q;
}

/** Returns a timestamp; throws before the year 1 and after 9999. */
export function celTimestamp(ns: bigint): CelTimestamp {
  const s = floorDiv(ns, SECOND);
  if (s < FIRST_S || s > LAST_S) throw new CelError('timestamp overflow');
  return new CelTimestamp(ns);
}

/** A fraction of a second in nanoseconds, without zeros at its end: `.5`. */
function fractionText(ns: bigint): string {
  return ns === 0n ? '' : `.${String(ns).padStart(9, '0').replace(/0+$/, '')}`;
}

/** Parses RFC 3339 with up to nine fraction digits; returns undefined when invalid. */
export function readTimestamp(text: string): CelTimestamp | undefined {
  const us = parseRfc3339(text);
  if (us === undefined) return undefined;
  const fraction = /\.(\d+)/.exec(text)?.[1]?.padEnd(9, '0').slice(0, 9) ?? '0';
  return celTimestamp(BigInt(Math.floor(us / 1_000_000)) * SECOND + BigInt(fraction));
}

export function timestampText({ ns }: CelTimestamp): string {
  const s = floorDiv(ns, SECOND);
  const whole = rfc3339(Number(s) * 1_000_000);
  return `${whole.slice(0, -1)}${fractionText(ns - s * SECOND)}Z`;
}

/** Parses a duration; returns undefined when invalid. */
export function readDuration(text: string): CelDuration | undefined {
  const ns = goDurationNs(text);
  return ns === undefined ? undefined : new CelDuration(ns);
}

/** Formats seconds as a decimal number: `5400s`, `1.5s`. */
export function durationText({ ns }: CelDuration): string {
  const size = ns < 0n ? -ns : ns;
  return `${ns < 0n ? '-' : ''}${size / SECOND}${fractionText(size % SECOND)}s`;
}

const OFFSET = /^([+-]?)(\d\d):(\d\d)$/;

/** Whether a time zone is UTC or an offset such as `+02:00`. Others need historical data. */
export function isFixedZone(zone: string): boolean {
  return zone === '' || zone === 'UTC' || OFFSET.test(zone);
}

function offsetOf(zone: string): bigint {
  const [, sign, hours, minutes] = OFFSET.exec(zone) ?? [];
  if (hours === undefined) {
    if (isFixedZone(zone)) return 0n;
    throw new CelError(`not modelled: time zone ${zone}`);
  }
  const s = BigInt(hours) * 3600n + BigInt(minutes!) * 60n;
  return (sign === '-' ? -s : s) * SECOND;
}

/** A moment in a time zone. */
interface Clock {
  /** Days since 1970, and seconds of the day. */
  readonly days: number;
  readonly seconds: number;
  readonly ns: number;
}

function clockOf(t: CelTimestamp, zone = ''): Clock {
  const local = t.ns + offsetOf(zone);
  const s = floorDiv(local, SECOND);
  const days = Math.floor(Number(s) / DAY_S);
  return { days, seconds: Number(s) - days * DAY_S, ns: Number(local - s * SECOND) };
}

type Part = (c: Clock) => number;

/** Makes a getter for a field of a timestamp, or for a duration in whole units. */
function part(of: Part, unit?: bigint) {
  return (t: CelTimestamp | CelDuration, zone?: string): bigint =>
    t instanceof CelDuration ? t.ns / (unit ?? 1n) : BigInt(of(clockOf(t, zone)));
}

/** Models: cel-go common/types/timestamp.go, duration.go */
export const TIMES = {
  getFullYear: part((c) => civil(c.days).year),
  getMonth: part((c) => civil(c.days).month - 1),
  getDate: part((c) => civil(c.days).day),
  getDayOfMonth: part((c) => civil(c.days).day - 1),
  getDayOfYear: part((c) => c.days - daysOf(civil(c.days).year, 1, 1)),
  getDayOfWeek: part((c) => (((c.days + 4) % 7) + 7) % 7),
  getHours: part((c) => Math.floor(c.seconds / 3600), 3600n * SECOND),
  getMinutes: part((c) => Math.floor(c.seconds / 60) % 60, 60n * SECOND),
  getSeconds: part((c) => c.seconds % 60, SECOND),
  getMilliseconds: part((c) => Math.floor(c.ns / 1_000_000), 1_000_000n),
};
