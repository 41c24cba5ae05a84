/** A workload as its chip shows it, the same in every view. */
export interface Workload {
  readonly name: string;
  /** Its initial, or a version such as `v2`. */
  readonly letter: string;
  /** The number of its colour, `--w1` to `--w6`. */
  readonly hue: number;
}

const HUES = 6;
const VERSION = /-(v\d)$/;

/** Hues by namespace and name, given in the order of first use, so that a chip keeps its colour. */
const hues = new Map<string, number>();
const lastHueOf = new Map<string, number>();
const HUES_KEPT_MAX = 5_000;

function hueOf(key: string, letter: string): number {
  const known = hues.get(key);
  if (known !== undefined) return known;
  if (hues.size >= HUES_KEPT_MAX) hues.clear();
  const hue = ((lastHueOf.get(letter) ?? hues.size) % HUES) + 1;
  hues.set(key, hue);
  lastHueOf.set(letter, hue);
  return hue;
}

/** Lets the workloads of another cluster take the hues from the first one on. */
export function forgetHues(): void {
  hues.clear();
  lastHueOf.clear();
}

/** Returns the chip of a name. Workloads with the same letter get different hues. */
export function workloadNamed(namespace: string, name: string): Workload {
  const letter = VERSION.exec(name)?.[1] ?? name.charAt(0).toUpperCase();
  return { name, letter, hue: hueOf(`${namespace}/${name}`, letter.charAt(0).toUpperCase()) };
}
