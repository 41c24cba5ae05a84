import { useEffect, useState } from 'react';
import type { LoadCourse } from '../../../../protocol/load.ts';
import { repeatAsking } from '../../../base/session/repeatAsking.ts';
import { session } from '../../../base/session/session.ts';
import { useCluster } from '../../../base/stores/clusterStore.ts';

/** The rest between two readings while the clock runs, ms. */
const REST_MS = 600;

/** Returns the load on a Service (`default/web`), and follows the clock. */
export function useLoadCourse(key: string): LoadCourse | undefined {
  const [read, setRead] = useState<{ readonly key: string; readonly course: LoadCourse }>();
  const runs = useCluster((s) => s.load);
  useEffect(() => {
    const ask = () => session.order({ ask: 'loadCourse', key });
    const options = { restMs: REST_MS, followsClock: true };
    return repeatAsking(ask, (course) => setRead({ key, course }), options).stop;
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- a load can begin or end while the clock is paused
  }, [key, runs]);
  return read?.key === key ? read.course : undefined;
}
