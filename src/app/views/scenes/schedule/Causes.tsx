import type { LucideIcon } from 'lucide-react';
import { Layers, LockOpen, MapPin, Tag } from 'lucide-react';
import type { ScoreCause } from '../../../../engine/scheduler/why/Finding.ts';
import type { ShownPod } from '../../../../protocol/scheduling.ts';
import { PodCard } from '../../../base/draw/cards.tsx';
import { isSystem } from '../../../base/stores/isSystem.ts';
import type { NodeResult } from './Picture.ts';
import { drawnPod, namespaceIn, podName } from './podName.ts';
import { withoutDomain } from './ruleWords.ts';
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
  const causes = [...facts.requiredPods.slice(0, 1), ...all];
  return [...new Map(causes.map((cause) => [cause.pod?.key ?? cause.text, cause])).values()];
}

/** A label, a taint, an image, or a Pod. One on another node has the domain that both nodes share. */
export function Cause(p: ScoreCause<ShownPod> & { nameless?: boolean }) {
  const { plugin, pod, text = '', nameless = false } = p;
  if (!pod) return <Token icon={ICONS[plugin] ?? Tag} text={withoutDomain(text)} />;
  if (text) return <Token icon={MapPin} text={`${text}: ${pod.workload}`} />;
  return <PodCard pod={drawnPod(pod)} title={podName(pod)} nameless={nameless} />;
}

/** A node's causes in one line. Only the first has its name; the others have tooltips. */
export function Causes({ node }: { node: NodeResult }) {
  const causes = causesOf(node);
  return (
    <div className="sched-causes">
      {causes.slice(0, SHOWN_MAX).map((cause, i) => (
        <Cause key={cause.pod?.key ?? cause.text} {...cause} nameless={i > 0} />
      ))}
      {causes.length > SHOWN_MAX && `+${causes.length - SHOWN_MAX}`}
    </div>
  );
}
