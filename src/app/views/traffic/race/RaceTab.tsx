import { useLink } from '../../../base/link/linkStore.ts';
import { shownKept, useTraffic } from '../view/trafficStore.ts';
import { faultsOf } from './faults.ts';
import { Race } from './Race.tsx';

/** The tab Race. It fills its box. */
export function RaceTab() {
  const target = useTraffic((s) => s.parties?.target);
  const { requests } = useTraffic(shownKept);
  // While a link's steps run, its Pods are only starting.
  const opening = useLink((s) => s.opening);
  return <Race inView faults={target && !opening ? faultsOf(target, requests) : undefined} />;
}
