import { durationText, goDuration } from '../../../../engine/go/duration.ts';
import { goQuote } from '../../../../engine/go/goQuote.ts';
import type { Functions } from '../../../../engine/go/template/templateValues.ts';
import {
  Int,
  integerOf,
  takes,
  TemplateLimit,
  typed,
  typeName,
} from '../../../../engine/go/template/templateValues.ts';
import { decimalInteger } from './numbers.ts';
import { formatLayout, isReadableLayout, parseLayout } from './timeLayout.ts';

/** Go's `time.Time`, in UTC. */
interface Time {
  readonly us: number;
}

/** The layout in which Go prints a time. */
export const GO_TIME = '2006-01-02 15:04:05.999999999 -0700 MST';

const UNITS = Object.entries({ y: 365 * 86_400, mo: 30 * 86_400, d: 86_400, h: 3600, m: 60, s: 1 });

function timeAt(us: number): Time {
  const number = (layout: string) => takes('', () => new Int(Number(formatLayout(layout, us))));
  const same = takes('', () => timeAt(us));
  const methods: Functions = {
    Format: takes('string', (layout: string) => formatLayout(layout, us)),
    Unix: takes('', () => BigInt(Math.floor(us / 1e6))),
    UnixMilli: takes('', () => BigInt(Math.floor(us / 1e3))),
    UnixNano: takes('', () => BigInt(us) * 1000n),
    Year: number('2006'),
    Day: number('2'),
    Hour: number('15'),
    Minute: number('4'),
    Second: number('5'),
    Before: takes('time.Time', (other: Time) => us < other.us),
    After: takes('time.Time', (other: Time) => us > other.us),
    UTC: same,
    Local: same,
  };
  const lacks =
    'Add AddDate Compare Date Equal In IsZero Location Month Nanosecond Round String Sub Truncate UnixMicro Weekday YearDay Zone';
  const [text, json] = [GO_TIME, '2006-01-02T15:04:05.999999999Z07:00'].map((layout) =>
    formatLayout(layout, us),
  );
  return typed({ us }, { name: 'time.Time', kind: 'struct', methods, lacks, text: text!, json });
}

const isTime = (v: unknown): v is Time => typeName(v) === 'time.Time';

function toDate(layout: string, text: string): Time {
  const us = isReadableLayout(layout) ? parseLayout(layout, text) : undefined;
  if (us !== undefined) return timeAt(us);
  throw new TemplateLimit(`toDate of ${goQuote(text)} with the layout ${goQuote(layout)}`);
}

/** Returns the functions for dates, with the clock at `now` µs. Models: Masterminds/sprig date.go */
export function timeFunctions(now: number): Functions {
  const usOf = (v: unknown): number =>
    isTime(v) ? v.us : integerOf(v) === undefined ? now : Number(integerOf(v)) * 1e6;
  const inZone = (layout: string, v: unknown, zone = ''): string => {
    if (/^(?:|UTC|Local)$/.test(zone)) return formatLayout(layout, usOf(v));
    throw new TemplateLimit(`the time zone ${zone}`);
  };
  const dateInZone = takes('string any string', inZone);
  const modifying = (must: boolean) =>
    takes('string time.Time', (change: string, { us }: Time) => {
      if (must && goDuration(change) === undefined)
        throw new Error(`time: invalid duration ${goQuote(change)}`);
      return timeAt(us + (goDuration(change) ?? 0));
    });
  return {
    now: takes('', () => timeAt(now)),
    date: takes('string any', inZone),
    dateInZone,
    date_in_zone: dateInZone,
    htmlDate: takes('any', (v: unknown) => inZone('2006-01-02', v)),
    htmlDateInZone: takes('any string', (v: unknown, zone: string) =>
      inZone('2006-01-02', v, zone),
    ),
    dateModify: modifying(false),
    date_modify: modifying(false),
    mustDateModify: modifying(true),
    must_date_modify: modifying(true),
    toDate: takes('string string', toDate),
    unixEpoch: takes('time.Time', ({ us }: Time) => String(Math.floor(us / 1e6))),
    ago: takes('any', (v: unknown) => durationText(Math.round((now - usOf(v)) / 1e6) * 1e6)),
    duration: takes('any', (v: unknown) => {
      const seconds = typeof v === 'string' ? decimalInteger(v) : typeof v === 'bigint' ? v : 0n;
      return durationText(Number(BigInt.asIntN(64, seconds * 1_000_000_000n) / 1000n));
    }),
    durationRound: takes('any', (v: unknown) => {
      const us =
        typeof v === 'string'
          ? goDuration(v)
          : typeof v === 'bigint'
            ? Number(v) / 1000
            : isTime(v)
              ? now - v.us
              : 0;
      const seconds = Math.abs(us ?? 0) / 1e6;
      const unit = UNITS.find(([, length]) => seconds > length);
      return unit ? `${Math.floor(seconds / unit[1])}${unit[0]}` : '0s';
    }),
  };
}
