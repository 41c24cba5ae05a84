/** One measured figure, as it is printed. */
export interface Figure {
  readonly id: string;
  readonly what: string;
  readonly value: number;
  readonly unit: string;
  /** `>= 2000`, `<= 1`; '' when it is only reported. */
  readonly target: string;
  readonly holds: boolean;
}

/** Makes a figure; the target specifies on which side the value must lie. */
export function figure(
  id: string,
  what: string,
  value: number,
  { unit, target = '' }: { readonly unit: string; readonly target?: string },
): Figure {
  const rounded = Number(value.toPrecision(4));
  const [, side, limit] = /^([<>])= (.+)$/.exec(target) ?? [];
  const holds =
    side === undefined || (side === '<' ? value <= Number(limit) : value >= Number(limit));
  return { id, what, value: rounded, unit, target, holds };
}

/** Prints a figure as one line of JSON. */
export function print(f: Figure): void {
  console.log(JSON.stringify(f));
}

/** Prints how a modelled value compares with its source, and whether it lies within a band. */
export function within(
  id: string,
  what: string,
  ratio: number,
  { low, high }: { readonly low: number; readonly high: number },
): void {
  const f = figure(id, what, ratio, { unit: '', target: `${low} to ${high}` });
  print({ ...f, holds: ratio >= low && ratio <= high });
}

/** CPU seconds, user and system, that a piece of work took in this process. */
export function cpuSeconds(work: () => void): number {
  const start = process.cpuUsage();
  work();
  const { user, system } = process.cpuUsage(start);
  return (user + system) / 1e6;
}

/** The middle of several values. */
export function median(values: readonly number[]): number {
  const sorted = [...values].sort((x, y) => x - y);
  const half = sorted.length >> 1;
  return sorted.length % 2 === 1 ? sorted[half]! : (sorted[half - 1]! + sorted[half]!) / 2;
}

/** Returns the heap in use after garbage collection. */
export function heapMB(): number {
  globalThis.gc?.();
  return process.memoryUsage().heapUsed / 1e6;
}
