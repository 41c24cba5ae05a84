import { useTranslation } from 'react-i18next';
import type { ObjectRow, PodRow } from '../../../../protocol/rows.ts';
import { session } from '../../../base/session/session.ts';
import { useAsked } from '../../../base/session/useAsked.ts';
import { useCluster } from '../../../base/stores/clusterStore.ts';
import { useTime } from '../../../base/stores/timeStore.ts';
import { loadPodOf, LEFT } from './manifests.ts';

const MERGE = { 'content-type': 'application/merge-patch+json' };

/** Changes a Pod's labels so that its Service no longer selects it, or selects it again. */
async function setSelected(pod: PodRow, service: ObjectRow, on: boolean): Promise<void> {
  const [first = ['', '']] = Object.entries(service.selector ?? {});
  const [key, value] = first;
  const labels = { [key]: on ? value : `${value}-left`, [LEFT]: on ? null : service.name };
  const path = `/api/v1/namespaces/${pod.namespace}/pods/${pod.name}`;
  const body = { metadata: { labels } };
  await session.call({ method: 'PATCH', path, headers: MERGE, body, run: true });
}

function useMembers(service: ObjectRow) {
  const pods = useCluster((s) => s.pods);
  const wanted = Object.entries(service.selector ?? {});
  const own = [...pods.values()].filter((p) => p.namespace === service.namespace);
  return {
    left: own.find((p) => p.labels[LEFT] === service.name),
    member: own.find((p) => p.class === 'good' && wanted.every(([k, v]) => p.labels[k] === v)),
    client: own.find((p) => p.name === loadPodOf(service.name)),
  };
}

/** Renders the connections to a Pod that left its Service, as the client's node tracks them. */
function Standing({ left, client }: { left: PodRow; client: PodRow }) {
  const { t } = useTranslation('lab');
  const second = useTime((s) => Math.floor(s.now / 1_000_000));
  const mode = useCluster((s) => s.components[`${client.node}/kube-proxy`]?.detail ?? 'iptables');
  const { value } = useAsked({ ask: 'connections', node: client.node }, second);
  const standing = value?.rows.filter(
    (r) => r.state === 'ESTABLISHED' && r.reply.startsWith(`${left.ip}:`),
  );
  return (
    <output className="standing" data-id="scene/standing">
      <b>{t('left.standing', { count: standing?.length ?? 0, pod: left.name })}</b>{' '}
      {t(`left.${mode}`)}
    </output>
  );
}

/** Takes an endpoint out of a Service while connections to it are open. */
export function LeavingScene({ service }: { service: ObjectRow }) {
  const { t } = useTranslation('lab');
  const { left, member, client } = useMembers(service);
  const pod = left ?? member;
  return (
    <>
      <button
        type="button"
        aria-pressed={left !== undefined}
        data-id="scene/leaves"
        disabled={!pod}
        onClick={() => pod && void setSelected(pod, service, left !== undefined)}
      >
        {t('scene.leaves')}
      </button>
      {left && client && <Standing left={left} client={client} />}
    </>
  );
}
