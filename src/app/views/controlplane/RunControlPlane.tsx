import { useEffect, useEffectEvent } from 'react';
import type { ControlPlaneView } from '../../../protocol/controlPlane.ts';
import type { MemberState } from '../../../protocol/failover.ts';
import { pageClock } from '../../base/kit/pageClock.ts';
import { PictureFrame } from '../../base/draw/PictureFrame.tsx';
import { Leases } from './Leases.tsx';
import { MemberCard } from './MemberCard.tsx';
import { WhoLed } from './WhoLed.tsx';
import { Quorum } from './Quorum.tsx';
import { MemberRing, MemberRingLinks } from '../scenes/election/MemberRing.tsx';
import { ringLayout, TOP_OF_THREE } from '../scenes/election/ringLayout.ts';
import type { DrawingProps } from '../../base/picture/PictureEntry.ts';
import type { ViewFields } from '../../base/picture/ViewProps.ts';
import type { ClusterView } from '../../base/stores/ClusterView.ts';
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
  readonly components: ClusterView['components'];
}

const TYPE = { smallestText: 13, labelsGrow: true, scaleMax: 1.7, fills: 'box' } as const;

/** The members as a ring, beside the majority or above it. */
const RINGS = [
  { ...TYPE, width: 340, height: 270, parts: 'ring' },
  { ...TYPE, width: 370, height: 136, parts: 'low ring' },
] as const;

/** Returns the layouts with a card for each member, with and without the Leases. */
function cardLayouts(count: number) {
  const [width, height] = [Math.max(720, 190 * count), 186 + 20 * Math.max(3, count)];
  return [
    { ...TYPE, width, height: height + 68, parts: 'cards and leases' },
    { ...TYPE, width, height, parts: 'cards' },
  ] as const;
}

function Ring({ view, members }: ControlPlaneState) {
  return (
    <div className="ring">
      <PictureFrame
        layouts={[{ width: 0, height: 0, smallestText: 21, scaleMax: 0.62, fills: 'box' }]}
      >
        {({ box }) => {
          const first = members.length === 3 ? TOP_OF_THREE : 0;
          const layout = ringLayout(members.length, box, { first, around: 'nothing' });
          return (
            <svg {...box} aria-hidden="true">
              <MemberRingLinks {...{ members, layout }} />
              <MemberRing {...{ members, layout }} quorum={view.quorum} />
            </svg>
          );
        }}
      </PictureFrame>
    </div>
  );
}

/** How long playing shows the members as they were before the action. */
const BEFORE_MS = 2000;

/** The members, and the seats that a majority needs. A slide with room for it has the panel's cards. */
export function RunControlPlane(props: DrawingProps<ControlPlaneFacts, ViewFields>) {
  const { picture, facts, isAlone, place, plays = 0, onPlayEnd } = props;
  const end = useEffectEvent(() => onPlayEnd?.());
  useEffect(() => {
    return plays > 0 ? pageClock.after(BEFORE_MS, () => end()) : undefined;
  }, [plays]);
  const { view, members } = plays > 0 ? facts.before : facts;
  const hasCards = isAlone && !picture.light.includes('etcd');
  return (
    <PictureFrame
      box={place.box}
      layouts={[...(hasCards ? cardLayouts(members.length) : []), ...RINGS]}
    >
      {({ layout: { parts } }) => (
        <div className="cplane run-cplane" data-parts={parts}>
          {parts === 'cards and leases' && <Leases view={view} />}
          {parts.includes('cards') ? (
            <>
              <ul className="members">
                {view.members.map((member) => (
                  <MemberCard
                    key={member.key}
                    {...{ member, view }}
                    components={facts.components}
                  />
                ))}
              </ul>
              <WhoLed view={view} />
            </>
          ) : (
            <Ring {...{ view, members }} />
          )}
          <Quorum view={view} />
        </div>
      )}
    </PictureFrame>
  );
}
