import type { LucideIcon } from 'lucide-react';
import { Layers, LockOpen, MapPin, Tag } from 'lucide-react';
import type { ScoreCause } from '../../../../engine/scheduler/why/Finding.ts';
import type { ShownPod } from '../../../../protocol/scheduling.ts';
import { PodCard } from '../../../base/draw/cards.tsx';
import { isSystem } from '../../../base/stores/isSystem.ts';
import type { NodeResult } from './Picture.ts';
import { drawnPod, namespaceIn, podName } from './podName.ts';
import { withoutDomain } from './Stamp.tsx';
import { Token } from './Token.tsx';

const SHOWN_MAX = 3;
const ICONS: Readonly<Record<string, LucideIcon>> = {
  TaintToleration: LockOpen,
  ImageLocality: Layers,
};

/** Returns the Pods, labels, taints and images behind a node's rows, those of the largest difference first. */
export function causesOf({ facts, score }: NodeResult): ScoreCause<ShownPod>[] {
  if (!facts || !score) return [];
  const holders = facts.requests.filter(({ pod }) => !isSystem(namespaceIn(pod)));
  const all = score.rows
    .toSorted((x, y) => Math.abs(y.lead) - Math.abs(x.lead))
    .flatMap(({ plugin }): ScoreCause<ShownPod>[] =>
      plugin.startsWith('NodeResources')
        ? holders.map(({ pod }) => ({ plugin, pod }))
        : facts.causes.filter((cause) => cause.plugin === plugin),
    );
  return [...new Map(all.map((cause) => [cause.pod?.key ?? cause.text, cause])).values()];
}

/** A node's causes in one line. Only the first has its name; the others have tooltips. */
export function Causes({ node }: { node: NodeResult }) {
  const causes = causesOf(node);
  return (
    <div className="sched-causes">
      {causes.slice(0, SHOWN_MAX).map(({ plugin, pod, text = '' }, i) => {
        if (!pod)
          return <Token key={text} icon={ICONS[plugin] ?? Tag} text={withoutDomain(text)} />;
        if (text) return <Token key={pod.key} icon={MapPin} text={`${text}: ${pod.workload}`} />;
        return <PodCard key={pod.key} pod={drawnPod(pod)} title={podName(pod)} nameless={i > 0} />;
      })}
      {causes.length > SHOWN_MAX && `+${causes.length - SHOWN_MAX}`}
    </div>
  );
}
