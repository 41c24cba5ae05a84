import type { ReactNode } from 'react';
import { Blank, late } from '../../base/kit/late.tsx';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { useView } from '../../base/stores/viewStore.ts';
import { SceneCover } from './SceneCover.tsx';

const LargeMap = late(async () => (await import('./large/LargeMap.tsx')).LargeMap, Blank);

/** Renders a map, or in its place the view for a cluster with too many machines to draw as cards. A scene may cover both. */
export function BySize({ children }: { children: ReactNode }) {
  const large = useCluster((s) => s.large);
  const presenting = useView((s) => s.presenting);
  return (
    <>
      {large ? <LargeMap /> : children}
      <SceneCover always={large || presenting} />
    </>
  );
}
