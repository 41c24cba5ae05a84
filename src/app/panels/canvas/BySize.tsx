import type { ReactNode } from 'react';
import { Blank, late } from '../../base/kit/late.tsx';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { useCan } from '../../base/stores/permissions.ts';
import { useView } from '../../base/stores/viewStore.ts';
import { SceneCover } from './SceneCover.tsx';

const LargeMap = late(async () => (await import('./large/LargeMap.tsx')).LargeMap, Blank);
const LiveUsers = late(async () => (await import('./users/LiveUsers.tsx')).LiveUsers, Blank);

/**
 * Renders a map, or in its place the one with users while they send requests, or the view for a
 * cluster with too many machines to draw as cards. A scene may cover each.
 */
export function BySize({ children }: { children: ReactNode }) {
  const large = useCluster((s) => s.large);
  const isLoaded = useCluster((s) => s.load);
  const hasUsers = useCan('seeCauses') && isLoaded;
  const presenting = useView((s) => s.presenting);
  return (
    <>
      {large ? <LargeMap /> : hasUsers ? <LiveUsers /> : children}
      <SceneCover always={large || presenting || hasUsers} />
    </>
  );
}
