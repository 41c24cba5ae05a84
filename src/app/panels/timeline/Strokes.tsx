import { useEffect, useRef } from 'react';
import { onSeconds } from '../../base/stores/onSeconds.ts';
import type { RecentRow } from '../../base/stores/recent.ts';
import { recent } from '../../base/stores/recent.ts';
import { readTime } from '../../base/stores/timeStore.ts';
import type { Lane } from './lanes.ts';
import { laneOf, LANES } from './lanes.ts';
import { moveOn } from './moveOn.ts';
import type { Track } from './useTrack.ts';

/** Strokes nearer to each other than this are one, px. */
const APART = 3;
const SVG = 'http://www.w3.org/2000/svg';

/** What is drawn beside the story's own stations. */
export interface MarksProps {
  readonly track: Track;
  readonly hidden: ReadonlySet<Lane>;
}

/** Draws a stroke at each position with a message, appending new ones without redrawing. */
class StrokeWriter {
  readonly #box: HTMLElement;
  readonly #svg: Element;
  readonly #props: MarksProps;
  readonly #drawn = new Set<number>();
  #since = 0;
  #last: RecentRow | undefined;
  #end = (): void => undefined;

  constructor(svg: Element, props: MarksProps) {
    this.#svg = svg;
    this.#box = svg.parentElement!;
    this.#props = props;
    this.#begin();
  }

  end(): void {
    this.#end();
  }

  /** Adds what is new; a track that has moved on by its width is written anew. */
  write(): void {
    const { track } = this.#props;
    const moved = (readTime().now - this.#since) * track.pxPerUs;
    const known = this.#last ? recent.rows.lastIndexOf(this.#last) : -1;
    if (moved > track.width || (this.#last && known < 0)) return this.#begin();
    this.#add(recent.rows.slice(known + 1));
  }

  #begin(): void {
    this.#end();
    this.#since = readTime().now;
    this.#drawn.clear();
    this.#svg.replaceChildren();
    this.#end = moveOn(this.#box, this.#props.track, this.#since);
    this.#add(recent.rows);
  }

  #add(rows: readonly RecentRow[]): void {
    const { track, hidden } = this.#props;
    this.#last = rows.at(-1) ?? this.#last;
    let d = '';
    for (const r of rows) {
      const x = track.place(r.at, this.#since);
      if (x === undefined) continue;
      const lane = laneOf(r.from);
      const key = Math.round(x / APART) * LANES.length + LANES.indexOf(lane);
      if (this.#drawn.has(key) || hidden.has(lane)) continue;
      this.#drawn.add(key);
      d += `M${Math.round(x)} ${Math.round(track.laneY(lane)) - 4}v8`;
    }
    if (d === '') return;
    const path = document.createElementNS(SVG, 'path');
    path.setAttribute('d', d);
    this.#svg.append(path);
  }
}

/**
 * Renders messages outside the story (heartbeats, leases, watch events) as small strokes. They
 * change constantly, so the DOM is updated without React.
 */
export function Strokes({ track, hidden }: MarksProps) {
  const svg = useRef<SVGSVGElement>(null);
  useEffect(() => {
    const writer = new StrokeWriter(svg.current!, { track, hidden });
    const stop = onSeconds(() => writer.write());
    return () => {
      stop();
      writer.end();
    };
  }, [track, hidden]);
  return (
    <div className="moving">
      <div>
        <svg className="strokes" ref={svg} aria-hidden="true" />
      </div>
    </div>
  );
}
