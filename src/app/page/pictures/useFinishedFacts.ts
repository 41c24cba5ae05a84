import { useEffect, useEffectEvent, useState } from 'react';
import { fetchLate, reportMissingPart } from '../../base/kit/fetchLate.ts';
import type { Picture, PictureEntry, PictureFacts } from '../../base/picture/PictureEntry.ts';

/**
 * Returns a picture's facts, with what its definition has read since they were first drawn.
 * That is slow, so it starts again only with another `key` or other fields.
 */
export function useFinishedFacts(
  { facts, picture }: PictureFacts,
  finish: PictureEntry<unknown, Picture>['finish'],
  key: number,
): unknown {
  const id = finish && JSON.stringify([key, picture]);
  const [later, setLater] = useState<{ id: string; facts: unknown }>();
  const load = useEffectEvent(() => finish!(facts, picture));
  useEffect(() => {
    if (!id) return undefined;
    let isShown = true;
    let stop: (() => void) | undefined;
    fetchLate(() => load()).then((start) => {
      if (isShown) stop = start?.((fuller) => setLater({ id, facts: fuller }));
    }, reportMissingPart);
    return () => {
      isShown = false;
      stop?.();
    };
  }, [id]);
  return later && later.id === id ? later.facts : facts;
}
