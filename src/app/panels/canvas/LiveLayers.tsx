import { useStore, ViewportPortal } from '@xyflow/react';
import type { Layout } from '../../base/graph/layout.ts';
import { isUnfinished, newestOfMixed } from '../../base/graph/joining.ts';
import { withTexts } from '../../base/i18n/withTexts.ts';
import type { ClusterView } from '../../base/stores/clusterStore.ts';
import { useLogin } from '../../base/stores/login.ts';
import { useWhy } from '../../base/stores/whyStore.ts';
import { late } from '../../base/kit/late.tsx';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { useView } from '../../base/stores/viewStore.ts';
import { TrafficLayer } from './flying/TrafficLayer.tsx';
import { LitHop } from './LitHop.tsx';
import { useProbeTicks } from './useProbeTicks.ts';
import { WaitingPods } from './WaitingPods.tsx';

const FateLayer = late(async () => (await import('./FateLayer.tsx')).FateLayer);
const KinLines = late(async () => (await import('./KinLines.tsx')).KinLines);
const Tags = late(withTexts(['tags'], async () => (await import('./tags/Tags.tsx')).Tags));

function hasTags(s: ClusterView): boolean {
  return (
    Object.values(s.nodes).some((n) => isUnfinished(n) || n.kubeadm?.state === 'running') ||
    s.componentIds.some((id) => s.components[id]!.symptom) ||
    newestOfMixed(s) !== ''
  );
}

/** A component of its own, so that the pointer does not render the whole stage. */
function KinOfChosen({ layout }: { layout: Layout }) {
  return useView((s) => s.hovered !== '' || s.selected !== '') && <KinLines layout={layout} />;
}

/** Renders what only a running cluster has: waiting Pods, tags, probes, highlights and moving messages. */
export function LiveLayers({ layout }: { layout: Layout }) {
  const hasLogin = useLogin((machine) => machine !== '');
  const isTagged = useCluster(hasTags) || hasLogin;
  const explainsPod = useWhy((s) => s.answer !== undefined);
  useProbeTicks(useStore((s) => s.domNode));
  return (
    <>
      <ViewportPortal>
        <WaitingPods layout={layout} />
        <KinOfChosen layout={layout} />
        {isTagged && <Tags layout={layout} />}
        {explainsPod && <FateLayer layout={layout} />}
        <LitHop layout={layout} />
      </ViewportPortal>
      {!layout.apiOnly && <TrafficLayer layout={layout} />}
    </>
  );
}
