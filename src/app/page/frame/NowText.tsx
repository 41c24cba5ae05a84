import { useCallback } from 'react';
import { useTranslation } from 'react-i18next';
import type { Totals } from '../../../protocol/overview.ts';
import { useScene } from '../../base/stores/sceneStore.ts';
import { useApplication } from '../../base/stores/applicationStore.ts';
import { StatusText } from '../../views/application/StatusText.tsx';
import { formatNumber } from '../../base/kit/formatNumber.ts';
import { RichText } from '../../base/kit/RichText.tsx';
import { shortList } from '../../base/kit/shortList.ts';
import { allNodesRun, readCluster, useCluster } from '../../base/stores/clusterStore.ts';
import { controlPlaneOutage } from '../../base/stores/controlPlaneOutage.ts';
import { isSystem } from '../../base/stores/isSystem.ts';
import { useCan } from '../../base/stores/permissions.ts';
import { usePlayback } from '../../base/stores/playback.ts';
import { useRestingCaption } from '../../base/stores/restingCaption.ts';
import { useCalm } from '../../base/stores/useCalm.ts';
import type { Words } from '../../base/story/caption.ts';
import { conclusionOf } from '../../base/story/conclusionOf.ts';

function largeSummary({ nodes, ready, poweredOff }: Totals, t: Words['t']): string {
  const off = poweredOff > 0 ? t('now.off', { names: formatNumber(poweredOff) }) : '';
  return `${t('now', { nodes: formatNumber(nodes), ready: formatNumber(ready) })} ${off}`;
}

function summary(t: Words['t']): string {
  const cluster = readCluster();
  const { nodes, pods, large, totals } = cluster;
  if (large && !totals) return '';
  const machines = Object.values(nodes);
  if (machines.length > 0 && !machines.some((m) => m.controlPlane || m.joined))
    return t('now.bare', { name: machines[0]!.name });
  const outage = controlPlaneOutage(cluster);
  if (outage) return t(outage === 'etcd' ? 'now.stale' : 'now.noServer', {});
  if (totals) return largeSummary(totals, t);
  const counts = new Map<string, number>();
  let unready = 0;
  for (const { namespace, status, ready, containers } of pods.values()) {
    if (isSystem(namespace)) continue;
    if (status === 'Running' && ready < containers) unready++;
    else counts.set(status, (counts.get(status) ?? 0) + 1);
  }
  const states = [...counts].map(([status, n]) => t('now.count', { status, n: formatNumber(n) }));
  if (unready > 0) states.push(t('now.unready', { n: formatNumber(unready) }));
  const off = machines.filter((m) => !m.powered).map((m) => m.name);
  const aside = machines.filter((m) => !m.joined).map((m) => m.name);
  return [
    t('now', {
      nodes: machines.length - aside.length,
      ready: machines.filter((m) => m.joined && m.status === 'Ready').length,
    }),
    aside.length > 0 ? t('now.aside', { names: shortList(aside) }) : '',
    off.length > 0 ? t('now.off', { names: shortList(off) }) : '',
    machines.some((m) => !m.powered && m.joined && m.status === 'Ready')
      ? t('now.unnoticed', {})
      : '',
    states.length > 0 ? t('now.pods', { pods: states.join(', ') }) : '',
  ].join(' ');
}

/** The present state of nodes and Pods in one line, after what the story has achieved. */
function ClusterText() {
  const { t } = useTranslation('story');
  const story = usePlayback((p) => (p.lit === p.story?.hops.length ? p.story : undefined));
  const done = conclusionOf(story);
  const state = useCalm(useCallback(() => summary(t), [t]));
  return <RichText text={done ? `${t(done.code, { machine: done.machine })} ${state}` : state} />;
}

/** The present state in one line: of the application while it is shown and all nodes run. */
export function NowText() {
  const facts = useApplication((s) => s.facts);
  const healthy = useCluster(allNodesRun);
  const showsCauses = useCan('seeCauses');
  const resting = useRestingCaption();
  if (useScene((s) => s.owner === 'panel')) return <ClusterText />;
  if (resting !== '' && healthy) return <RichText text={resting} />;
  return facts && healthy && showsCauses ? <StatusText facts={facts} /> : <ClusterText />;
}
