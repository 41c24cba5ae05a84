// Times in UTC, as µs, written and read by a layout such as `2006-01-02`. Models: Go's time/format.go

const MONTHS =
  'January February March April May June July August September October November December'.split(
    ' ',
  );
const DAYS = 'Sunday Monday Tuesday Wednesday Thursday Friday Saturday'.split(' ');

/** The parts of the reference time, Mon Jan 2 15:04:05 MST 2006. */
const PART =
  /(January|Jan(?![a-z])|Monday|Mon(?![a-z])|MST|2006|_2(?!006)|002|0[1-6]|15|[1-5]|PM|pm|[-Z]07(?::00:00|0000|:00|00)?|[.,](?:0+|9+)(?!\d))/;

function partText(part: string, us: number): string {
  const date = new Date(Math.floor(us / 1000));
  const [year, hour] = [date.getUTCFullYear(), date.getUTCHours()];
  if (!(year >= 0 && year <= 9999)) throw new Error('not modelled: a year outside of 0 to 9999');
  const digits = (n: number): string => String(n).padStart(part.length, part === '_2' ? ' ' : '0');
  if (/^[.,]/.test(part)) {
    const fraction = String(((us % 1e6) + 1e6) % 1e6)
      .padStart(6, '0')
      .padEnd(9, '0');
    const text = part[0]! + fraction.slice(0, part.length - 1);
    return part[1] === '0' ? text : text.replace(/[.,]?0*$/, '');
  }
  if (/^[-Z]/.test(part)) return part[0] === 'Z' ? 'Z' : `+00${part.slice(3)}`;
  if (/^(?:Jan|Mon)/.test(part)) {
    const name = part[0] === 'J' ? MONTHS[date.getUTCMonth()]! : DAYS[date.getUTCDay()]!;
    return part.length === 3 ? name.slice(0, 3) : name;
  }
  const others: Readonly<Record<string, string>> = {
    MST: 'UTC',
    PM: hour < 12 ? 'AM' : 'PM',
    pm: hour < 12 ? 'am' : 'pm',
    '2006': digits(year),
    '15': digits(hour),
    '002': digits(Math.floor((date.getTime() - new Date(0).setUTCFullYear(year)) / 86_400_000) + 1),
  };
  const numbered = [
    date.getUTCMonth() + 1,
    date.getUTCDate(),
    hour % 12 || 12,
    date.getUTCMinutes(),
    date.getUTCSeconds(),
    year % 100,
  ];
  return others[part] ?? digits(numbered[Number(part.at(-1)) - 1]!);
}

/** Writes a time. */
export function formatLayout(layout: string, us: number): string {
  return layout
    .split(PART)
    .map((part, i) => (i % 2 === 0 ? part : partText(part, us)))
    .join('');
}

const NUMBERED = ['2006', '01', '02', '15', '04', '05'];

/** Returns whether `parseLayout` supports all parts of a layout. */
export function isReadableLayout(layout: string): boolean {
  return layout
    .split(PART)
    .every((part, i) => i % 2 === 0 || NUMBERED.includes(part) || part === 'Z07:00');
}

/** Reads a time that is written exactly as the layout would write it; otherwise returns undefined. */
export function parseLayout(layout: string, text: string): number | undefined {
  const numbers = [0, 1, 1, 0, 0, 0];
  let at = 0;
  for (const [i, part] of layout.split(PART).entries()) {
    const length = i % 2 === 1 && part === 'Z07:00' ? 1 : part.length;
    if (i % 2 === 1 && NUMBERED.includes(part))
      numbers[NUMBERED.indexOf(part)] = Number(text.slice(at, at + length));
    at += length;
  }
  const [year = 0, month = 1, day, hour = 0, minute, second] = numbers;
  const date = new Date(0);
  date.setUTCFullYear(year, month - 1, day);
  const us = date.setUTCHours(hour, minute, second) * 1000;
  return !Number.isNaN(us) && formatLayout(layout, us) === text ? us : undefined;
}
