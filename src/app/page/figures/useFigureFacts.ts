import { useEffect, useState } from 'react';
import { repeatAsking } from '../../base/session/repeatAsking.ts';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { onSeconds } from '../../base/stores/onSeconds.ts';

/** Repeats a question every second of the cluster and when a Pod changes. `read` gets the last result. */
export function useFigureFacts<T>(
  read: (last: T | undefined) => Promise<T>,
  on: boolean,
): T | undefined {
  const [reading, setReading] = useState<T>();
  useEffect(() => {
    if (!on) return undefined;
    let last: T | undefined;
    const { refresh, stop } = repeatAsking(
      () => read(last),
      (next) => {
        last = next;
        setReading(next);
      },
    );
    const stops = [stop, onSeconds(refresh), useCluster.subscribe(refresh)];
    return () => stops.forEach((end) => end());
  }, [read, on]);
  return reading;
}
