import { type PropsWithChildren, useMemo } from 'react';
import type { AppNamespace, AppWorkload } from '../../../../protocol/application.ts';
import { Controls } from '../../../base/draw/Controls.tsx';
import { useApplication } from '../../../base/stores/applicationStore.ts';
import { useCluster } from '../../../base/stores/clusterStore.ts';
import { can, useCan } from '../../../base/stores/permissions.ts';
import { useProblems } from '../../../base/stores/problemStore.ts';
import { useTime } from '../../../base/stores/timeStore.ts';
import { useLoad } from '../load/loadStore.ts';
import { MovingRibbons } from '../../../panels/canvas/drops/MovingRibbons.tsx';
import { Replicas } from '../Replicas.tsx';
import { useRequest } from '../request/requestStore.ts';
import { SendButton } from '../request/SendButton.tsx';
import { useRollouts } from '../rollout/rolloutStore.ts';
import { type Activity, DiagramActivity, LiveParts } from './Activity.ts';
import { Age, lastCallOf, secondsBetween } from './Age.tsx';

function RunningAge({ service }: { service: string }) {
  const since = useApplication(({ facts }) => lastCallOf(service, facts?.calls));
  return <Age seconds={useTime(({ now }) => secondsBetween(since, now))} />;
}

/** The diagram is one Tab stop; `S` presses the button. */
function skipInTabOrder(holder: HTMLElement | null): void {
  holder?.querySelector('button')?.setAttribute('tabindex', '-1');
}

function Send({ target }: { target: string }) {
  if (!can('request')) return null;
  return (
    <Controls>
      <span className="dg-send" ref={skipInTabOrder}>
        <SendButton target={target} />
      </span>
    </Controls>
  );
}

function Scaler({ workload }: { workload: AppWorkload }) {
  const row = useCluster((s) => s.objects[workload.uid]);
  return <Controls>{row && !workload.gauge && <Replicas row={row} />}</Controls>;
}

const PARTS = { Send, Scaler, Ribbons: MovingRibbons };

type Props = PropsWithChildren<{ readonly namespaces: readonly AppNamespace[] }>;

/** Gives a diagram the activity of the running cluster, and its buttons. */
export function LiveActivity({ namespaces, children }: Props) {
  const problems = useProblems();
  const rollouts = useRollouts((s) => s.all);
  const flows = useLoad((s) => s.flows);
  const shares = useLoad((s) => s.shares);
  const journey = useRequest((s) => s.journey);
  const stop = useRequest((s) => s.stop);
  const hidesCauses = !useCan('seeCauses');
  const activity = useMemo(
    (): Activity => ({
      namespaces,
      problems,
      rollouts,
      flows,
      shares,
      journey,
      stop,
      hidesCauses,
      isPlayed: true,
      renderAge: (service) => <RunningAge service={service} />,
    }),
    [namespaces, problems, rollouts, flows, shares, journey, stop, hidesCauses],
  );
  return (
    <LiveParts value={PARTS}>
      <DiagramActivity value={activity}>{children}</DiagramActivity>
    </LiveParts>
  );
}
