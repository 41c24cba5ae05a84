import { Check, X } from 'lucide-react';
import type { ReachCase, ReachGate, ReachParty } from '../../../../protocol/reach.ts';
import { PartyMark } from './PartyName.tsx';

interface EndProps {
  readonly party: ReachParty;
  readonly gate: ReachGate;
  readonly side: 'from' | 'to';
  /** The connection gets as far as this end's Pod. */
  readonly reached: boolean;
}

/** A Pod, inside a fence with a gate if policies isolate it. */
function End({ party, gate: { passage }, side, reached }: EndProps) {
  if (passage === 'open') return <PartyMark party={party} />;
  const Icon = passage === 'allowed' ? Check : X;
  return (
    <span className={`reach-fenced ${side}`}>
      <svg className="reach-fence overlay" viewBox="0 0 92 68">
        <rect width="92" height="68" rx="10" />
        <path d="M22 0h0m24 0h0m24 0h0M22 68h0m24 0h0m24 0h0M0 22h0m0 24h0M92 22h0m0 24h0" />
      </svg>
      <PartyMark party={party} />
      <span className={reached ? 'reach-wire' : 'reach-wire off'} />
      <span className={`centring reach-gate ${passage}`}>
        <Icon size={16} strokeWidth={3} />
      </span>
    </span>
  );
}

/** Returns the label of a peer that a gate's rules ask about, or else its first. */
function labelAt({ peers }: ReachGate, { labels }: ReachParty): string | undefined {
  const asked = new Set(peers.flatMap((peer) => ('pods' in peer ? peer.pods.split(/[=,! ]/) : [])));
  return labels.find((label) => asked.has(label.split('=')[0]!)) ?? labels[0];
}

export interface CaseProps {
  readonly from: ReachParty;
  readonly to: ReachParty;
  readonly shown: ReachCase;
}

/** Draws how far a connection gets. The questions below it say the same in words. */
export function GatePicture({ from, to, shown: { egress, ingress, passage } }: CaseProps) {
  return (
    <div className="reach-picture" aria-hidden>
      <End party={from} gate={egress} side="from" reached />
      <span className={egress.passage === 'dropped' ? 'reach-wire off' : 'reach-wire'}>
        <code className="cut">
          {ingress.lines ? labelAt(ingress, from) : egress.lines && labelAt(egress, to)}
        </code>
      </span>
      <End party={to} gate={ingress} side="to" reached={passage !== 'dropped'} />
    </div>
  );
}
