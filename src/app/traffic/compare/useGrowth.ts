import { useEffect, useState } from 'react';
import { session } from '../../session/session.ts';
import type { Growth } from './growthOptions.ts';
import type { Setting } from './settings.ts';
import { STOPS } from './settings.ts';

const NONE: Growth = {};

/** Fetches the latencies for each number of Services in turn, so the chart fills gradually. */
export function useGrowth({ place, model }: Pick<Setting, 'place' | 'model'>): Growth {
  const [growth, setGrowth] = useState<Growth>(NONE);
  useEffect(() => {
    let current = true;
    const ask = async (): Promise<void> => {
      let known = NONE;
      for (const services of STOPS) {
        const of = { services, place, model };
        const modes = await session.order({ ask: 'labLatencies', of });
        if (!current) return;
        known = { ...known, [services]: modes };
        const soFar = known;
        setGrowth((old) => (old[STOPS.at(-1)!] ? old : soFar));
      }
      setGrowth(known);
    };
    void ask();
    return () => {
      current = false;
    };
  }, [place, model]);
  return growth;
}
