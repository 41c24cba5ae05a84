import { civil, daysOf } from '../../sim/rfc3339.ts';
import { SECOND } from '../../sim/time.ts';
import { NotModelled } from '../ToolError.ts';

const DAYS = 'Sunday Monday Tuesday Wednesday Thursday Friday Saturday'.split(' ');
const MONTHS =
  'January February March April May June July August September October November December'.split(
    ' ',
  );
const COMPOSED: Readonly<Record<string, string>> = {
  c: '%a %b %e %T %Y',
  D: '%m/%d/%y',
  F: '%Y-%m-%d',
  h: '%b',
  r: '%I:%M:%S %p',
  R: '%H:%M',
  T: '%H:%M:%S',
  x: '%D',
  X: '%T',
};

/** A time zone without daylight saving time. */
export interface Zone {
  readonly name: string;
  readonly minutesEast: number;
}

const pad = (n: number, width = 2, fill = '0'): string => String(n).padStart(width, fill);

function fieldsOf(us: number, { name, minutesEast }: Zone): Readonly<Record<string, string>> {
  const epoch = Math.floor(us / SECOND);
  const days = Math.floor((epoch + minutesEast * 60) / 86_400);
  const seconds = epoch + minutesEast * 60 - days * 86_400;
  const { year, month, day } = civil(days);
  const hour = Math.floor(seconds / 3600);
  const weekday = ((days % 7) + 11) % 7;
  const east = Math.abs(minutesEast);
  const offset = [(minutesEast < 0 ? '-' : '+') + pad(Math.floor(east / 60)), pad(east % 60)];
  return {
    a: DAYS[weekday]!.slice(0, 3),
    A: DAYS[weekday]!,
    b: MONTHS[month - 1]!.slice(0, 3),
    B: MONTHS[month - 1]!,
    d: pad(day),
    e: pad(day, 2, ' '),
    H: pad(hour),
    I: pad(hour % 12 || 12),
    j: pad(days - daysOf(year, 1, 1) + 1, 3),
    k: pad(hour, 2, ' '),
    l: pad(hour % 12 || 12, 2, ' '),
    m: pad(month),
    M: pad(Math.floor(seconds / 60) % 60),
    n: '\n',
    N: pad((us - epoch * SECOND) * 1000, 9),
    p: hour < 12 ? 'AM' : 'PM',
    s: String(epoch),
    S: pad(seconds % 60),
    t: '\t',
    u: String(weekday || 7),
    w: String(weekday),
    y: pad(year % 100),
    Y: String(year),
    z: offset.join(''),
    ':z': offset.join(':'),
    Z: name,
    '%': '%',
  };
}

/** Formats µs since 1970 as C's strftime does. */
export function formatTime(format: string, us: number, zone?: Zone): string {
  const fields = fieldsOf(us, zone ?? { name: 'UTC', minutesEast: 0 });
  return format.replace(/%([-^]|\d(?=N))?(:z|.)/g, (all, flag: string | undefined, key: string) => {
    const text = COMPOSED[key] ? formatTime(COMPOSED[key], us, zone) : fields[key];
    if (text === undefined) throw new NotModelled(`the time format ${all}`);
    if (flag === '-') return text.replace(/^[0 ]+(?=\d)/, '');
    return flag === '^' ? text.toUpperCase() : text.slice(0, Number(flag) || undefined);
  });
}
