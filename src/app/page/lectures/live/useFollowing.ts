import { useEffect, useRef } from 'react';
import type { Asking } from '../../../base/session/repeatAsking.ts';
import { repeatAsking } from '../../../base/session/repeatAsking.ts';
import { allNodesRun, readCluster, useCluster } from '../../../base/stores/clusterStore.ts';
import { useProblems } from '../../../base/stores/problemStore.ts';
import { readTime } from '../../../base/stores/timeStore.ts';
import { traitsOf } from '../../pictures/pictureTable.ts';
import type { LivePicture, LiveView } from './LivePicture.ts';
import { setLivePicture, useLiveSlide } from './liveSlideStore.ts';

/** The least time between two readings, ms. */
const APART_MS = 300;

/** Returns a text that differs if a picture has to be drawn again. Only the map draws the time. */
function contentOf({ view, facts, hasActed, isAsOnSlide, result }: LivePicture): string {
  const { picture, now } = facts;
  const time = traitsOf(picture).drawsHops && now;
  return JSON.stringify(
    [view, hasActed, isAsOnSlide, result, picture, time, facts.facts],
    (name, value: unknown) => (name === 'at' && value === now ? 0 : value),
  );
}

/** The diagram changes only with the cluster and its problems. So does the map, unless it counts down for a node or a Pod. */
function movesWithTime({ facts }: LivePicture): boolean {
  const { drawsHops, drawsProblems } = traitsOf(facts.picture);
  if (!drawsHops) return !drawsProblems;
  const cluster = readCluster();
  const rows = [...cluster.pods.values(), ...Object.values(cluster.nodes)];
  return !allNodesRun(cluster) || rows.some(({ wait }) => wait);
}

/** Keeps the picture of the live slide current. Returns the function that chooses its view. */
export function useFollowing(): (view: LiveView | undefined) => void {
  const follower = useLiveSlide((live) => live.follower);
  const asking = useRef<Asking>(undefined);
  useEffect(() => {
    if (!follower) return undefined;
    let drawn = '';
    let isMoving = true;
    const take = (picture: LivePicture): void => {
      const content = contentOf(picture);
      if (content !== drawn) setLivePicture(picture);
      drawn = content;
      isMoving = movesWithTime(picture);
    };
    const restMs = (tookMs: number): number => Math.max(APART_MS, Math.min(3000, 3 * tookMs));
    const own = repeatAsking(() => follower.read(), take, { restMs, followsClock: () => isMoving });
    const subscriptions = [
      useCluster.subscribe(() => readTime().unchanged || own.refreshSoon()),
      // A problem is reported only once it has lasted, which needs no change in the cluster.
      useProblems.subscribe(own.refreshSoon),
    ];
    asking.current = own;
    return () => {
      own.stop();
      for (const unsubscribe of subscriptions) unsubscribe();
    };
  }, [follower]);
  return (view) => {
    follower?.choose(view);
    asking.current?.refresh();
  };
}
