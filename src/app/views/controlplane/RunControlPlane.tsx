import { useEffect, useEffectEvent } from 'react';
import type { ControlPlaneView } from '../../../protocol/controlPlane.ts';
import type { MemberState } from '../../../protocol/failover.ts';
import { pageClock } from '../../base/kit/pageClock.ts';
import { Quorum } from './Quorum.tsx';
import { MemberRing, MemberRingLinks } from '../scenes/election/MemberRing.tsx';
import { ringLayout, TOP_OF_THREE } from '../scenes/election/ringLayout.ts';
import type { DrawingProps } from '../../base/picture/PictureEntry.ts';
import './controlplane.css';
import './runControlPlane.css';

/** etcd at one moment. */
export interface ControlPlaneState {
  readonly view: ControlPlaneView;
  readonly members: readonly MemberState[];
}

/** etcd at the end of a run, and before its action. */
export interface ControlPlaneFacts extends ControlPlaneState {
  readonly before: ControlPlaneState;
}

const RING = { width: 420, height: 260 };

/** How long playing shows the members as they were before the action. */
const BEFORE_MS = 2000;

/** The members with their connections, and the seats that a majority needs. */
export function RunControlPlane({ facts, plays = 0, onPlayEnd }: DrawingProps<ControlPlaneFacts>) {
  const end = useEffectEvent(() => onPlayEnd?.());
  useEffect(() => {
    return plays > 0 ? pageClock.after(BEFORE_MS, () => end()) : undefined;
  }, [plays]);
  const { view, members } = plays > 0 ? facts.before : facts;
  const layout = ringLayout(members.length, RING, {
    first: members.length === 3 ? TOP_OF_THREE : 0,
    around: 'nothing',
  });
  return (
    <div className="cplane run-cplane">
      <svg viewBox={`0 0 ${RING.width} ${RING.height}`} aria-hidden="true">
        <MemberRingLinks {...{ members, layout }} />
        <MemberRing {...{ members, layout }} quorum={view.quorum} />
      </svg>
      <Quorum view={view} />
    </div>
  );
}
