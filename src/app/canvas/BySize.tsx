import type { ReactNode } from 'react';
import { withTexts } from '../i18n/withTexts.ts';
import { late } from '../kit/late.tsx';
import { useCluster } from '../stores/clusterStore.ts';

const LargeMap = late(
  withTexts(['overview'], async () => (await import('./large/LargeMap.tsx')).LargeMap),
);

/** Renders a map, or in its place the view for a cluster with too many machines to draw as cards. */
export function BySize({ children }: { children: ReactNode }) {
  return useCluster((s) => s.large) ? <LargeMap /> : children;
}
