import { useLayoutEffect, useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import type { Layout } from '../../../base/graph/layout.ts';
import { useFollowedRules } from '../../../base/session/followRules.ts';
import { InViewBar } from '../../../base/picture/InViewBar.tsx';
import { useViewBarSlots } from '../../../base/stores/viewBarSlots.ts';
import { useRuleFacts } from '../../../base/stores/ruleStore.ts';
import { useScene } from '../../../base/stores/sceneStore.ts';
import { useWhy } from '../../../base/stores/whyStore.ts';
import { ChangedFields } from './ChangedFields.tsx';
import { drawPodMarks } from './drawPodMarks.tsx';
import { mapMarks } from './mapMarks.ts';
import { MapRules } from './MapRules.tsx';
import { useRefusals } from './useRefusals.ts';
import { showHow } from '../../../base/session/showHow.ts';
import { useCluster } from '../../../base/stores/clusterStore.ts';
import { useView } from '../../../base/stores/viewStore.ts';
import type { Ruling } from '../../../../protocol/effects.ts';
import { markPods, useLiveMarks } from './liveMarkStore.ts';

function LiveRules({ rulings, layout }: { rulings: readonly Ruling[]; layout: Layout }) {
  const pods = useCluster((s) => s.pods);
  const nodes = useCluster((s) => s.nodes);
  const arranged = useView((s) => `${s.selected} ${s.namespace} ${s.system}`);
  const marks = useLiveMarks();
  const version = useMemo(() => [pods, nodes, arranged, marks], [pods, nodes, arranged, marks]);
  return <MapRules {...{ rulings, layout, version, showHow }} />;
}

/** The rules and changes of the live map. It marks changes with Details, or where a rule has decided. */
export function LiveMarks({ layout }: { layout: Layout }) {
  const { t } = useTranslation('ruleMarks');
  useFollowedRules();
  const facts = useRuleFacts();
  const marks = useMemo(() => mapMarks(facts, layout.details), [facts, layout.details]);
  // A scene and the scheduler's table draw their own decision on the nodes.
  const hasScene = useScene((s) => s.scene?.OnMap !== undefined);
  const hasTable = useWhy((s) => s.answer !== undefined);
  const hasBar = useViewBarSlots((s) => Boolean(s.start));
  const { waiting, rulings } = useRefusals(facts, hasScene || hasTable);
  useLayoutEffect(() => {
    return markPods({ ...drawPodMarks(marks, t), explained: waiting });
  }, [marks, waiting, t]);
  return (
    <>
      {hasBar && !layout.narrow && (
        <InViewBar slot="start">
          <ChangedFields marks={marks} />
        </InViewBar>
      )}
      {rulings[0] && <LiveRules key={rulings[0].subject.key} {...{ rulings, layout }} />}
    </>
  );
}
