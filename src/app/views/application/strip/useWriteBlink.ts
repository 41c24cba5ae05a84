import { useEffect, useRef } from 'react';
import { useCluster } from '../../../base/stores/clusterStore.ts';
import { isPlain } from '../../../base/stores/motion.ts';
import { prefersLessMotion } from '../../../base/kit/prefersLessMotion.ts';
import { litHop, usePlayback } from '../../../base/stores/playback.ts';

const BLINK = [{ opacity: 1 }, { opacity: 0 }];
const BLINK_MS = 400;

/** Returns the ref of a halo that blinks when an object is written. Writes during a blink share it. */
export function useWriteBlink() {
  const halo = useRef<HTMLElement>(null);
  useEffect(() => {
    let running: Animation | undefined;
    const blink = (): void => {
      if (running?.playState === 'running' || isPlain() || prefersLessMotion()) return;
      running = halo.current?.animate(BLINK, BLINK_MS);
    };
    const stops = [
      useCluster.subscribe((now, was) => {
        if (now.pods !== was.pods || now.objects !== was.objects) blink();
      }),
      // Some writes, such as a new value in a ConfigMap, change no row.
      usePlayback.subscribe((now, was) => {
        if (now.lit !== was.lit && litHop(now)?.code.startsWith('store')) blink();
      }),
    ];
    return () => stops.forEach((stop) => stop());
  }, []);
  return halo;
}
