import { useEffect, useState } from 'react';
import type { TimeView } from '../../../../protocol/timeAnswer.ts';
import { followRecording } from './followRecording.ts';

/** Returns the recording of a subject in the page's cluster. `since` is in µs, or 0. */
export function useTimeView(key: string, since: number): TimeView | undefined {
  const [shown, show] = useState<TimeView>();
  useEffect(() => {
    if (key === '') return undefined;
    const stop = followRecording({ key, since }, show);
    return () => {
      stop();
      show(undefined);
    };
  }, [key, since]);
  return shown;
}
