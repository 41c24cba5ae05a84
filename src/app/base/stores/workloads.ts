/** A workload as its chip shows it, the same in every view. */
export interface Workload {
  readonly name: string;
  /** Its initial, or a version such as `v2`. */
  readonly letter: string;
  /** The number of its colour, `--w1` to `--w6`. */
  readonly hue: number;
}

const VERSION = /-(v\d)$/;

const HUES = [1, 2, 3, 4, 5, 6];

/** The shop of the course has the first two hues. */
const SHOP = ['web', 'cart'];

/** Hues by namespace and name. They are given on first use, so that a chip keeps its colour. */
const hues = new Map<string, number>();
/** Each hue that is given, alone and after its workload's initial: `1` and `W1`. */
const taken = new Set<number | string>();
const HUES_KEPT_MAX = 5_000;

export type HueList = readonly (readonly [key: string, hue: number])[];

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

const nameIn = (key: string): string => key.slice(key.indexOf('/') + 1);

function withInitial(key: string, hue: number): string {
  return letterOf(nameIn(key)).charAt(0).toUpperCase() + hue;
}

function assign(key: string, hue: number): void {
  hues.set(key, hue);
  taken.add(hue).add(withInitial(key, hue));
}

function rotated(list: readonly number[], by: number): number[] {
  return list.map((_, i) => list[(by + i) % list.length]!);
}

/** Returns the hues in the order in which a name tries them. */
function choicesOf(name: string): readonly number[] {
  // Lessons and lectures can be entered anywhere, so their hues must not depend on what came first.
  const hash = name.split('').reduce((sum, letter) => (sum * 3 + letter.charCodeAt(0)) % 257, 0);
  const others = aside ? [...rotated([3, 4, 5, 6], hash), 2, 1] : rotated(HUES, hues.size);
  return SHOP.includes(name) ? [SHOP.indexOf(name) + 1, ...others] : others;
}

function hueOf(key: string): number {
  const known = hues.get(key);
  if (known !== undefined) return known;
  if (hues.size >= HUES_KEPT_MAX) restoreHues({ shown: [], aside });
  const choices = choicesOf(nameIn(key));
  const hue =
    choices.find((choice) => !taken.has(choice)) ??
    choices.find((choice) => !taken.has(withInitial(key, choice))) ??
    choices[0]!;
  assign(key, hue);
  return hue;
}

export function savedHues(): SavedHues {
  return { shown: [...hues], aside };
}

export function restoreHues(saved: SavedHues): void {
  hues.clear();
  taken.clear();
  for (const [key, hue] of saved.shown) assign(key, hue);
  aside = saved.aside;
}

/** Gives workloads the hues that they had on the page that shared them. A link may have any value here. */
export function adoptHues(shared: unknown): void {
  const shown = Object.entries(shared ?? {}).filter(([, hue]) => HUES.includes(hue));
  if (shown.length > 0) restoreHues({ shown, aside });
}

/** Returns the chip of a name. Once all hues are given, workloads with the same letter still differ. */
export function workloadNamed(namespace: string, name: string): Workload {
  return { name, letter: letterOf(name), hue: hueOf(`${namespace}/${name}`) };
}
