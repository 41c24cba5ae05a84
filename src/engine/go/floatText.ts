// Models: Go's strconv.FormatFloat

/** Returns |v| × 10^places, rounded exactly, a half to the even neighbour. */
function scaled(v: number, places: number): bigint {
  let [whole, divisor] = [Math.abs(v), 1n];
  for (; !Number.isInteger(whole); whole *= 2) divisor *= 2n;
  const power = 10n ** BigInt(Math.abs(places));
  const [top, bottom] =
    places < 0 ? [BigInt(whole), divisor * power] : [BigInt(whole) * power, divisor];
  const [result, twiceRest] = [top / bottom, (top % bottom) * 2n];
  const isUp = twiceRest > bottom || (twiceRest === bottom && result % 2n === 1n);
  return isUp ? result + 1n : result;
}

/** Returns `count` significant digits, or as few as identify the number, and the power of the first. */
function significant(v: number, count?: number): readonly [digits: string, power: number] {
  const [shortest = '', exponent] = Math.abs(v).toExponential().replace('.', '').split('e');
  const power = Number(exponent);
  if (count === undefined || v === 0) return [shortest.padEnd(count ?? 0, '0'), power];
  const digits = String(scaled(v, count - 1 - power));
  return [digits.slice(0, count), power + digits.length - count];
}

function withExponent(digits: string, power: number): string {
  const exponent = `${power < 0 ? '-' : '+'}${String(Math.abs(power)).padStart(2, '0')}`;
  return `${digits[0]}${digits.length > 1 ? '.' : ''}${digits.slice(1)}e${exponent}`;
}

function withPoint(digits: string, power: number): string {
  if (power < 0) return `0.${'0'.repeat(-power - 1)}${digits}`;
  const fraction = digits.slice(power + 1);
  return digits.slice(0, power + 1).padEnd(power + 1, '0') + (fraction && `.${fraction}`);
}

function unsigned(v: number, format: 'e' | 'f' | 'g', precision: number | undefined): string {
  if (format === 'e')
    return withExponent(...significant(v, precision === undefined ? undefined : precision + 1));
  if (format === 'f') {
    if (precision === undefined) return withPoint(...significant(v));
    const digits = String(scaled(v, precision)).padStart(precision + 1, '0');
    return withPoint(digits, digits.length - precision - 1);
  }
  const count = precision === 0 ? 1 : precision;
  const [all, power] = significant(v, count);
  const digits = all.slice(0, Array.from(all).findLastIndex((d) => d !== '0') + 1) || '0';
  return (power < -4 || power >= (count ?? 6) ? withExponent : withPoint)(digits, power);
}

/** Formats a float64. By default as `%v` does: with an exponent below 1e-4 and from 1e6 on. */
export function floatText(v: number, format: 'e' | 'f' | 'g' = 'g', precision?: number): string {
  if (!Number.isFinite(v)) return Number.isNaN(v) ? 'NaN' : v > 0 ? '+Inf' : '-Inf';
  return (v < 0 || Object.is(v, -0) ? '-' : '') + unsigned(v, format, precision);
}
