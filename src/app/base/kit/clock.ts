import i18next from 'i18next';

function units(): readonly [hours: string, minutes: string, seconds: string] {
  return i18next.language === 'ko' ? ['시간', '분', '초'] : [' h', ' m', ' s'];
}

/** Hours, minutes and seconds of a virtual time in µs, and its milliseconds and microseconds. */
export function clockParts(us: number): readonly [seconds: string, fraction: string] {
  if (us === 0) return ['--:--:--', ''];
  const text = new Date(Math.floor(us / 1000)).toISOString();
  const rest = String(us % 1000).padStart(3, '0');
  return [text.slice(11, 19), `.${text.slice(20, 23)} ${rest}`];
}

/** Formats whole seconds in the page's language: `5 m 20 s`, `5분 20초`. */
export function wholeSeconds(s: number): string {
  const parts = [Math.floor(s / 3600), Math.floor(s / 60) % 60, s % 60];
  return units()
    .flatMap((unit, i) => (parts[i] || (s === 0 && i === 2) ? `${parts[i]}${unit}` : []))
    .join(' ');
}

/** Formats a virtual duration: `541 ms`, `2.1 s`, `5 m 20 s`. */
export function duration(us: number): string {
  if (us < 1000) return `${Math.round(us)} µs`;
  if (us < 10_000) return `${(us / 1000).toFixed(1)} ms`;
  if (us < 1_000_000) return `${Math.round(us / 1000)} ms`;
  if (us < 60_000_000) return `${(us / 1e6).toFixed(1)}${units()[2]}`;
  return wholeSeconds(Math.round(us / 1e6));
}
