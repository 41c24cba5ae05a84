import { EPOCH, MINUTE, MS, SECOND } from '../../../../engine/sim/time.ts';
import type { Instant } from '../../../../protocol/Exchange.ts';

/** The latest time that a lecture can name, µs. */
export const LATEST = EPOCH + 360 * MINUTE;

const WORD = /^(\+?)(\d+(?:\.\d+)?)(s|ms)(?:\/(\d{1,5}))?$/;

/** Reads times such as `12.5s +3ms +0ms/2`. Returns undefined unless all are valid and in order. */
export function parseInstants(text: string): readonly Instant[] | undefined {
  const all: Instant[] = [];
  for (const word of text.split(/\s+/)) {
    const [, plus, amount, unit, events] = WORD.exec(word) ?? [];
    if (!amount || (plus && all.length === 0)) return undefined;
    const last = all.at(-1)?.at ?? EPOCH;
    const at = (plus ? last : EPOCH) + Math.round(Number(amount) * (unit === 's' ? SECOND : MS));
    if (at < last || at > LATEST) return undefined;
    all.push(events ? { at, events: Number(events) } : { at });
  }
  return all;
}

/** The inverse of `parseInstants`. */
export function formatInstants(all: readonly Instant[]): string {
  const words = all.map(({ at, events }, i) => {
    const us = at - (all[i - 1]?.at ?? EPOCH);
    const amount = us < SECOND ? `${us / MS}ms` : `${us / SECOND}s`;
    return `${i > 0 ? '+' : ''}${amount}${events === undefined ? '' : `/${events}`}`;
  });
  return words.join(' ');
}
