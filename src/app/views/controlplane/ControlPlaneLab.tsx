import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import type { ControlPlaneView } from '../../../protocol/controlPlane.ts';
import { useHidesView } from '../../base/stores/useHidesView.ts';
import { SceneCover } from '../../panels/canvas/SceneCover.tsx';
import { useAsked } from '../../base/session/useAsked.ts';
import { useLatestAnswer } from '../../base/session/useLatestAnswer.ts';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { useEveryFrame } from '../../base/stores/everyFrame.ts';
import { useTime } from '../../base/stores/timeStore.ts';
import { Leases } from './Leases.tsx';
import { MemberCard } from './MemberCard.tsx';
import { MemberChoice } from './MemberChoice.tsx';
import { Quorum } from './Quorum.tsx';
import { SceneButtons } from './SceneButtons.tsx';
import { WhoLed } from './WhoLed.tsx';
import { Saveable } from '../../base/draw/Saveable.tsx';
import { Doings } from './Doings.tsx';
import './controlplane.css';

/** Refresh interval of the view in virtual time, µs. */
const STEP_US = 50_000;

const QUESTION = { ask: 'controlPlane' } as const;

/** Returns the control plane's internal state, refreshed with the page's clock. */
function useControlPlane(): ControlPlaneView | undefined {
  useEveryFrame();
  const step = useTime((s) => Math.floor(s.now / STEP_US));
  const components = useCluster((s) => s.components);
  // oxlint-disable-next-line react-hooks/exhaustive-deps -- it covers both
  const version = useMemo(() => ({}), [step, components]);
  // With thousands of Leases the answer is too costly for every step.
  const large = useCluster((s) => s.large);
  const throttled = useLatestAnswer(large ? QUESTION : undefined, version);
  return useAsked(large ? undefined : QUESTION, version).value ?? throttled;
}

/** Members of etcd with logs and roles, and the Leases: each member may be stopped, cut off, slowed. */
export function ControlPlaneLab() {
  const { t } = useTranslation('controlplane');
  useHidesView();
  const view = useControlPlane();
  const components = useCluster((s) => s.components);
  if (!view) return null;
  const { members } = view;
  if (members.length === 0) return <p className="cplane dim">{t('none')}</p>;
  return (
    <div className="cplane-frame">
      <Saveable>
        <div className="cplane">
          <div className="head flex-wrap">
            <MemberChoice count={view.voters} quorum={view.quorum} />
            <SceneButtons view={view} />
          </div>
          <Leases view={view} />
          <ul className="members" aria-label={t('members')}>
            {members.map((m) => (
              <MemberCard key={m.key} member={m} {...{ view, components }}>
                <Doings member={m} alone={members.length === 1} />
              </MemberCard>
            ))}
          </ul>
          <div className="under">
            <WhoLed view={view} />
            <Quorum view={view} />
          </div>
          <p className="fine-print">{t('api')}</p>
        </div>
        {/* The panel hides the map, on which scenes play otherwise. */}
        <SceneCover />
      </Saveable>
    </div>
  );
}
