import { Unplug } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import type { Target } from '../../../../protocol/parties.ts';
import type { PodRow } from '../../../../protocol/rows.ts';
import type { MenuEntry } from '../../../base/kit/LazyMenu.tsx';
import { LazyMenu } from '../../../base/kit/LazyMenu.tsx';
import { session } from '../../../base/session/session.ts';
import { useCluster } from '../../../base/stores/clusterStore.ts';
import { useRowsOf } from '../../../base/stores/wanted.ts';
import { BREAKAGES, brokenEndpoint, LEFT } from './breakages.ts';
import { changeEndpoints } from './actions.ts';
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

/** A menu of things that go wrong with an endpoint. Each entry is checked while it is in force. */
export function BreakMenu({ service }: { service: Target }) {
  const { t } = useTranslation('trafficView');
  const { namespace, selector } = service;
  useRowsOf(`Service/${namespace}/${service.name}`);
  const pods = [...useCluster((s) => s.pods).values()].filter((p) => p.namespace === namespace);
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
      const label = t(`break.${id}`);
      return {
        id: `scene/${id}`,
        label,
        checked,
        disabled: !selector,
        act: () => changeEndpoints(toggle),
      };
    }),
    {
      id: 'scene/leaves',
      label: t('break.leaves'),
      checked: left !== undefined,
      disabled: !selector || !leaving,
      act: () => changeEndpoints(() => setSelected(leaving!, service, left !== undefined)),
    },
  ];
  return (
    <LazyMenu name={t('break')} dataId="button/break-endpoint" className="btn" entries={entries}>
      <Unplug size={16} aria-hidden />
    </LazyMenu>
  );
}
