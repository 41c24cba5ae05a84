const TIMESTAMP =
  /^(\d{4})-(\d\d?)-(\d\d?)(?:([Tt ])(\d\d?):(\d\d?):(\d\d?)(\.\d+)?(Z|[-+]\d\d:\d\d)?)?$/;

function daysIn(year: number, month: number): number {
  const isLeap = year % 4 === 0 && (year % 100 !== 0 || year % 400 === 0);
  return [31, isLeap ? 29 : 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31][month - 1] ?? 0;
}

/** Returns a text in RFC 3339 if it is a timestamp. Models: go.yaml.in/yaml parseTimestamp */
export function yamlTimestamp(text: string): string | undefined {
  const match = TIMESTAMP.exec(text);
  if (!match) return undefined;
  const two = (part: number): string => (match[part] ?? '').padStart(2, '0');
  const [year, month, day, hour, minute, second] = [two(1), two(2), two(3), two(5), two(6), two(7)];
  const [separator, fraction, zone] = [match[4] ?? ' ', match[8] ?? '', match[9]];
  const isDay = day > '00' && Number(day) <= daysIn(Number(year), Number(month));
  if (!isDay || hour > '23' || minute > '59' || second > '59') return undefined;
  if ((separator === ' ') !== (zone === undefined)) return undefined;
  const rest = fraction.slice(0, 10).replace(/\.?0*$/, '') + (zone ?? 'Z').replace(/.00:00/, 'Z');
  return `${year}-${month}-${day}T${hour}:${minute}:${second}${rest}`;
}
