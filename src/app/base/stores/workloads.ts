import type { PodRow } from '../../../protocol/rows.ts';
import type { ClusterView } from './clusterStore.ts';

/** A workload as its chip shows it, the same in every view. */
export interface Workload {
  readonly name: string;
  /** Its initial, or a version such as `v2`. */
  readonly letter: string;
  /** The number of its colour, `--w1` to `--w6`. */
  readonly hue: number;
}

const HUES = 6;
/** Owners of owners that are followed: ReplicaSet and Deployment, or Job and CronJob. */
const OWNERS_MAX = 3;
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

/** Returns the name of the topmost owner of a Pod, or its own name. */
export function workloadName(
  pod: Pick<PodRow, 'name' | 'owner'>,
  objects: ClusterView['objects'],
): string {
  let { name, owner } = pod;
  for (let i = 0; i < OWNERS_MAX && objects[owner]; i++) ({ name, owner } = objects[owner]!);
  return name;
}
