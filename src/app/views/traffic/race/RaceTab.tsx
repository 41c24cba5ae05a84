import { useLink } from '../../../base/link/linkStore.ts';
import { useTraffic } from '../view/trafficStore.ts';
import { Race } from './Race.tsx';

/** The tab Race. It fills its box. */
export function RaceTab() {
  const failing = useTraffic(({ parties }) =>
    parties?.target?.ready === 0 ? parties.target.name : undefined,
  );
  // While a link's steps run, its Pods are only starting.
  const opening = useLink((s) => s.opening);
  return <Race inView failing={opening ? undefined : failing} />;
}
