import { useMemo } from 'react';
import type { LoadCourse } from '../../../../protocol/load.ts';
import type { Target } from '../../../../protocol/parties.ts';
import { useAsked } from '../../../base/session/useAsked.ts';
import { useCluster } from '../../../base/stores/clusterStore.ts';
import { useSampleTick } from '../../../base/stores/useSampleTick.ts';
import { LoadFooter } from './LoadFooter.tsx';
import { programmed, PROGRAMMING } from './programmed.ts';
import { leftPod, standingOf } from './standing.ts';

/** The lines below the chart of the page's load. */
export function LiveFooter({ target, course }: { target: Target; course: LoadCourse }) {
  const { node } = course;
  const left = leftPod(useCluster((s) => s.pods).values(), target);
  const mode = useCluster((s) => s.components[`${node}/kube-proxy`]?.detail);
  const table = useAsked(left && { ask: 'connections' as const, node }, useSampleTick(1)).value;
  const rows = useAsked(PROGRAMMING, useSampleTick()).value;
  const newest = useMemo(() => programmed(rows ?? []), [rows]);
  return <LoadFooter {...{ course, newest }} standing={standingOf(left, table, mode)} />;
}
