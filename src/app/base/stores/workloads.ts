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

type HueList = readonly (readonly [key: string, hue: number])[];

/** The hues of the visitor's own cluster during a lesson or a lecture. */
let aside: HueList | undefined;

/** The hues as a visit stores them. After a reload, the workloads appear in another order. */
export interface SavedHues {
  readonly shown: HueList;
  readonly aside?: HueList | undefined;
}

export function letterOf(name: string): string {
  return VERSION.exec(name)?.[1] ?? name.charAt(0).toUpperCase();
}

function initialOf(key: string): string {
  return letterOf(key.slice(key.indexOf('/') + 1))
    .charAt(0)
    .toUpperCase();
}

function assign(key: string, hue: number): void {
  hues.set(key, hue);
  lastHueOf.set(initialOf(key), hue);
}

function hueOf(key: string): number {
  const known = hues.get(key);
  if (known !== undefined) return known;
  if (hues.size >= HUES_KEPT_MAX) hues.clear();
  const hue = ((lastHueOf.get(initialOf(key)) ?? hues.size) % HUES) + 1;
  assign(key, hue);
  return hue;
}

export function savedHues(): SavedHues {
  return { shown: [...hues], aside };
}

export function restoreHues(saved: SavedHues): void {
  hues.clear();
  lastHueOf.clear();
  for (const [key, hue] of saved.shown) assign(key, hue);
  aside = saved.aside;
}

/** Lets the workloads of a lesson or a lecture take the hues from the first one on. */
export function setHuesAside(): void {
  restoreHues({ shown: [], aside: aside ?? [...hues] });
}

/** Gives the visitor's own workloads their hues again. */
export function takeHuesBack(): void {
  if (aside) restoreHues({ shown: aside });
}

/** Returns the chip of a name. Workloads with the same letter get different hues. */
export function workloadNamed(namespace: string, name: string): Workload {
  return { name, letter: letterOf(name), hue: hueOf(`${namespace}/${name}`) };
}

/** Returns the chips that there would be with more workloads (`default/web`), whose hues stay free and unsaved. */
export function foreseenChips(keys: readonly string[]): typeof workloadNamed {
  const saved = savedHues();
  const foreseen = new Map(keys.map((key) => [key, hueOf(key)]));
  restoreHues(saved);
  return (namespace, name) => {
    const key = `${namespace}/${name}`;
    return { name, letter: letterOf(name), hue: foreseen.get(key) ?? hueOf(key) };
  };
}
