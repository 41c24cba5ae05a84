import { useEffect, useLayoutEffect, useState } from 'react';
import type { Finding } from '../../../../protocol/problems.ts';
import { watchPlace } from '../../../panels/canvas/watchPlace.ts';
import type { Rect } from '../../../base/kit/geometry.ts';
import type { Layout } from '../../../base/graph/layout.ts';
import {
  suggestProblem,
  useCurrentProblem,
  useProblems,
} from '../../../base/stores/problemStore.ts';
import { isAbout, problemKey } from '../../../base/stores/problemKey.ts';
import { useView } from '../../../base/stores/viewStore.ts';
import type { Drawn } from './targetOf.ts';
import { Callouts } from './Callouts.tsx';
import { leaveProblem } from './currentProblem.ts';
import { useProblemControls } from './useProblemControls.ts';

/** What a callout must not cover. It may lie on the water of a node. */
const TAKEN =
  '.host.master, .comp, .hh, .port, .pod, .who, .plate, .band-title > *, .shelf > *, .station-tag';

/** Returns the station of a problem, or else its Pod or its node. */
function anchorOf(map: HTMLElement, { at, pods }: Finding): Element | undefined {
  const find = (id: string) => map.querySelector(`[data-id="${CSS.escape(id)}"]`) ?? [];
  return [at, ...pods, `Node/${at.split('/')[0]}`].flatMap(find)[0];
}

function measure(map: HTMLElement, problems: readonly Finding[], isNarrow: boolean): Drawn {
  const frame = map.getBoundingClientRect();
  const boxOf = (el: Element): Rect => {
    const { x, y, width, height } = el.getBoundingClientRect();
    return { x: x - frame.x, y: y - frame.y, w: width, h: height };
  };
  const boxes = new Map<string, Rect>();
  for (const problem of problems) {
    const anchor = problem.component && anchorOf(map, problem);
    if (!anchor) continue;
    const whole = boxOf(anchor);
    // In a narrow card the octagon stands in its station's row, below the node's mark.
    const box =
      isNarrow && anchor.matches('.comp, .port') ? { ...whole, y: whole.y + whole.h / 2 } : whole;
    // A callout below a station of the control plane leaves the other stations in sight.
    const card = anchor.matches('.comp') && boxOf(anchor.closest('.host')!);
    boxes.set(problem.at, card ? { ...box, h: card.y + card.h - box.y } : box);
  }
  const taken = [...map.querySelectorAll(TAKEN)].map(boxOf);
  // The pointer of a callout has to cross the card of its station.
  const isAround = (b: Rect): boolean =>
    b.h > 60 && [...boxes.values()].some((a) => a.x >= b.x && a.x < b.x + b.w && a.y < b.y + b.h);
  const { width, height } = frame;
  const box = (key: string) => boxes.get(key);
  return { width, height, box, row: box, taken: taken.filter((b) => !isAround(b)) };
}

/** Renders the problems of the cluster's own programs as callouts on the Cluster map. */
export function MapProblems({ map, l }: { map: HTMLElement; l: Layout }) {
  const problems = useProblems();
  const [drawn, setDrawn] = useState<Drawn>();
  useLayoutEffect(() => {
    let stop: (() => void) | undefined;
    const follow = (): void => {
      stop?.();
      setDrawn(measure(map, problems, l.narrow));
      const card = map.querySelector('.host');
      stop = card ? watchPlace(card, follow) : undefined;
    };
    const frame = requestAnimationFrame(follow);
    return () => {
      cancelAnimationFrame(frame);
      stop?.();
    };
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- a new layout moves the stations
  }, [map, l, problems]);
  const [first] = problems;
  const isInspected = useView((s) => first !== undefined && isAbout(first, s.selected));
  const key = first?.component && !l.narrow && !isInspected ? problemKey(first) : '';
  // The root cause is open even where it has to cover a part of the map.
  useEffect(() => {
    if (key !== '') suggestProblem(key);
    return () => void (useCurrentProblem.getState().isUnasked && leaveProblem());
  }, [key]);
  const controls = useProblemControls();
  return drawn && <Callouts {...{ problems, controls }} places={drawn} height={drawn.height} />;
}
