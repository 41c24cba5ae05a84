import { ChevronDown } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { computedKey } from '../../../base/kit/translate.ts';
import type { Target } from '../../../../protocol/parties.ts';
import type { PodRow } from '../../../../protocol/rows.ts';
import type { MenuEntry } from '../../../base/kit/LazyMenu.tsx';
import { LazyMenu } from '../../../base/kit/LazyMenu.tsx';
import { session } from '../../../base/session/session.ts';
import { useAsked } from '../../../base/session/useAsked.ts';
import { useCluster } from '../../../base/stores/clusterStore.ts';
import { useSampleTick } from '../../../base/stores/useSampleTick.ts';
import { BREAKAGES, brokenEndpoint, LEFT } from './breakages.ts';
import { attempt } from './loadActions.ts';
import { applyObjects, deleteObjects } from './orders.ts';

const MERGE = { 'content-type': 'application/merge-patch+json' };

/** Changes a Pod's labels so that its Service no longer selects it, or selects it again. */
async function setSelected(pod: PodRow, service: Target, on: boolean): Promise<void> {
  const [first = ['', '']] = Object.entries(service.selector ?? {});
  const [key, value] = first;
  const labels = { [key]: on ? value : `${value}-left`, [LEFT]: on ? null : service.name };
  const path = `/api/v1/namespaces/${pod.namespace}/pods/${pod.name}`;
  const body = { metadata: { labels } };
  await session.call({ method: 'PATCH', path, headers: MERGE, body, run: true });
}

function usePodsBeside({ namespace }: Target): readonly PodRow[] {
  return [...useCluster((s) => s.pods).values()].filter((p) => p.namespace === namespace);
}

/** A menu of things that go wrong with an endpoint. Each entry is checked while it is in force. */
export function BreakMenu({ service }: { service: Target }) {
  const { t } = useTranslation('load');
  const pods = usePodsBeside(service);
  const { namespace, selector } = service;
  const wanted = Object.entries(selector ?? {});
  const left = pods.find((p) => p.labels[LEFT] === service.name);
  const leaving =
    left ?? pods.find((p) => p.class === 'good' && wanted.every(([k, v]) => p.labels[k] === v));
  const entries = (): readonly MenuEntry[] => [
    ...BREAKAGES.map((id): MenuEntry => {
      const name = `${service.name}-${id}`;
      const checked = pods.some((p) => p.name === name);
      const toggle = (): Promise<void> =>
        checked
          ? deleteObjects([`pod/${name}`, `networkpolicy/${name}`], namespace)
          : applyObjects(brokenEndpoint(service, id), namespace);
      const label = t(`scene.${id}`);
      return { id: `scene/${id}`, label, checked, disabled: !selector, act: () => attempt(toggle) };
    }),
    {
      id: 'scene/leaves',
      label: t('scene.leaves'),
      checked: left !== undefined,
      disabled: !selector || !leaving,
      act: () => attempt(() => setSelected(leaving!, service, left !== undefined)),
    },
  ];
  return (
    <LazyMenu name={t('scenes')} dataId="button/break-endpoint" className="btn" entries={entries}>
      {t('scenes')} <ChevronDown size={16} aria-hidden />
    </LazyMenu>
  );
}

/** Counts the open connections to a Pod that left the Service, as the client's node tracks them. */
export function OpenConnections({ service, node }: { service: Target; node: string }) {
  const { t } = useTranslation('load');
  const left = usePodsBeside(service).find((p) => p.labels[LEFT] === service.name);
  const mode = useCluster((s) => s.components[`${node}/kube-proxy`]?.detail ?? 'iptables');
  const { value } = useAsked(left && { ask: 'connections' as const, node }, useSampleTick(1));
  if (!left || !value) return null;
  const open = value.rows.filter(
    (r) => r.state === 'ESTABLISHED' && r.reply.startsWith(`${left.ip}:`),
  );
  return (
    <output className="load-left prose" data-id="scene/standing">
      <b>{t('left.standing', { count: open.length, pod: left.name })}</b>{' '}
      {t(computedKey(`load:left.${mode}`))}
    </output>
  );
}
