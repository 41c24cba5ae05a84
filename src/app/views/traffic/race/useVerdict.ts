import { useEffect, useMemo, useState } from 'react';
import { formatNumber } from '../../../base/kit/formatNumber.ts';
import { pageClock } from '../../../base/kit/pageClock.ts';
import type { Beat } from '../../../base/stores/Scene.ts';
import type { Faults } from './faults.ts';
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
export function useVerdict(
  all: readonly Runner[],
  services: number,
  running: boolean,
  faults: Faults | undefined,
): Beat {
  const { key, times } = verdictOf(all);
  const shown = formatNumber(services);
  const { service = '', policy = '' } = faults ?? {};
  const modes = all
    .flatMap(({ mode }) => (faults?.byMode[mode] === 'failed' ? mode : []))
    .join(', ');
  const isDropped = Object.values(faults?.byMode ?? {}).includes('dropped');
  const failure = faults && (modes ? 'failed' : isDropped ? 'dropped' : 'noPods');
  const verdict = useMemo(
    (): Beat => ({
      name: 'race:name',
      caption: `race:verdict.${failure ?? key}`,
      params: { count: services, shown, times, service, modes, policy },
      ms: 0,
      result: failure ? 'failed' : 'good',
    }),
    [key, services, shown, times, failure, service, modes, policy],
  );
  const [settled, settle] = useState(verdict);
  useEffect(() => {
    return pageClock.after(SETTLE_MS, () => settle(verdict));
  }, [verdict]);
  return running ? STARTED : settled;
}
