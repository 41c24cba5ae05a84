import type { Difference } from './mapRoots.ts';
import { differences } from './mapRoots.ts';
import type { PMapRoot } from './PMap.ts';
import { PMap } from './PMap.ts';

/** Reports what differs between a map and the one of the call before; at first, all its entries. */
export class MapFollower<V> {
  #last: PMapRoot<string, V> = new PMap<string, V>().snap();

  changes(map: PMap<string, V>): readonly Difference<V>[] {
    const last = this.#last;
    this.skipTo(map);
    return last === this.#last ? [] : differences(last, this.#last);
  }

  /** Continues from a map without comparing it. */
  skipTo(map: PMap<string, V>): void {
    this.#last = map.snap();
  }
}
