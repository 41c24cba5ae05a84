import { useEffect, useMemo, useState } from 'react';
import { formatNumber } from '../../../base/kit/formatNumber.ts';
import { pageClock } from '../../../base/kit/pageClock.ts';
import { director } from '../../../base/stores/Director.ts';
import type { Beat } from '../../../base/stores/Scene.ts';
import { useCaptionLink } from '../captionLink.ts';
import type { Runner } from './runners.ts';
import { verdictOf } from './runners.ts';

/** How long the slider has to rest before its verdict is announced, ms. */
const SETTLE_MS = 250;

const STARTED: Beat = {
  name: 'race:name',
  caption: 'race:started',
  params: {},
  ms: 0,
  result: 'waiting',
  silent: true,
};

/** Returns the sentence about the race: its start while it runs, and then its conclusion. */
export function useVerdict(all: readonly Runner[], services: number, running: boolean): Beat {
  const { key, times } = verdictOf(all);
  const shown = formatNumber(services);
  const verdict = useMemo(
    (): Beat => ({
      name: 'race:name',
      caption: `race:verdict.${key}`,
      params: { count: services, shown, times },
      ms: 0,
      result: 'good',
    }),
    [key, services, shown, times],
  );
  const [settled, settle] = useState(verdict);
  useEffect(() => pageClock.after(SETTLE_MS, () => settle(verdict)), [verdict]);
  return running ? STARTED : settled;
}

/** Shows a beat as the caption of the view Traffic. A clicker's press calls `onNext`. */
export function useCaption(beat: Beat | undefined, onNext: () => void): void {
  useEffect(() => {
    if (!beat) return undefined;
    const scene = { kind: 'race', beats: [beat], onNext, ...useCaptionLink.getState() };
    return director.captions.claim('race', scene);
  }, [beat, onNext]);
}
