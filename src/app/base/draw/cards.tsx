import { Split } from 'lucide-react';
import type { HTMLAttributes, ReactNode } from 'react';
import { podMark } from '../graph/podMark.ts';
import { podLabel } from '../graph/podLabel.ts';
import { Mark } from '../kit/Mark.tsx';
import { WorkloadChip } from '../kit/WorkloadChip.tsx';
import { workloadNamed } from '../stores/workloads.ts';
import { PodName } from './PodName.tsx';
import type { DrawnNode, DrawnPod, DrawnService } from './things.ts';
import { lookOf, NODE_MARKS, podLook } from './things.ts';

// A Pod, a node and a Service in HTML. Their size follows the font size.

/** The longest name that stays whole if its Pod has no workload's part. */
const NAME_MAX = 24;

/** The chip of a Pod's workload. */
export function PodChip({ pod }: { pod: DrawnPod }) {
  return <WorkloadChip {...workloadNamed(pod.namespace, pod.workload)} />;
}

interface PodProps extends HTMLAttributes<HTMLElement> {
  readonly pod: DrawnPod;
  /** A second line, in the colour of its state. */
  readonly note?: ReactNode;
  /** Leaves out its name, where many stand in a row. */
  readonly nameless?: boolean;
  /** The longest name that is not shortened in the middle. A card of fixed width cuts the end itself. */
  readonly characters?: number;
}

/** A Pod: its workload's chip, its short name, its children and the mark of its state. */
export function PodCard({
  pod,
  note,
  nameless,
  characters = NAME_MAX,
  className = '',
  children,
  ...rest
}: PodProps) {
  return (
    <span {...podLook(pod.condition, `pod-card flex-row ${className}`)} {...rest}>
      <PodChip pod={pod} />
      {!nameless && (
        <span className="pod-lines grow">
          <PodName pod={pod} parts={podLabel(pod.name, pod.workload, characters)} />
          {note && <small>{note}</small>}
        </span>
      )}
      {children}
      {pod.condition && <Mark name={podMark(pod.condition)} />}
    </span>
  );
}

interface NodeProps extends HTMLAttributes<HTMLElement> {
  readonly node: DrawnNode;
  /** What stands at the end of its title. */
  readonly aside?: ReactNode;
}

/** A node: the mark of its state and its name, above its children. */
export function NodeCard({ node, aside, className, children, ...rest }: NodeProps) {
  return (
    <div {...lookOf('node', node.state, className)} {...rest}>
      <div className="node-title flex-row">
        {node.state && <Mark name={NODE_MARKS[node.state]} />}
        <b translate="no" className="cut grow">
          {node.name}
        </b>
        {aside}
      </div>
      {children}
    </div>
  );
}

/** The disc of a Service, in which one way forks. */
export function ServiceDisc() {
  return <Split className="service-disc" aria-hidden />;
}

/** A Service: its name, and below it its address. */
export function ServiceCard({ service: { name, detail } }: { service: DrawnService }) {
  return (
    <span {...lookOf('service', undefined, 'service-card flex-row')}>
      <ServiceDisc />
      <span className="cut" translate="no">
        <span className="dim">Service</span> <b>{name}</b>
        <code>{detail}</code>
      </span>
    </span>
  );
}
