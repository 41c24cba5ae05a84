import { useTranslation } from 'react-i18next';
import type { PodRow } from '../../../protocol/rows.ts';
import { Explained } from '../../base/kit/Explained.tsx';
import { useAsked } from '../../base/session/useAsked.ts';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { keyOfRow } from '../../base/stores/keyOfRow.ts';
import { Facts } from '../../base/kit/Facts.tsx';
import type { Loose } from './looseObject.ts';

const LISTED_MAX = 12;

function Obstacles({ pod }: { pod: PodRow }) {
  const { t } = useTranslation('inspector');
  const version = useCluster((s) => s);
  const { value: all = [] } = useAsked({ ask: 'obstacles', key: keyOfRow('Pod', pod) }, version);
  if (all.length === 0) return null;
  const listed = all.slice(0, LISTED_MAX);
  return (
    <section className="obstacles" aria-label={t('obstacles')}>
      <h3>{t('obstacles')}</h3>
      <Facts
        facts={listed.map(({ node, is, detail }) => [node, t(`obstacle.${is}`, { detail })])}
      />
      <p className="dim">
        {all.length > LISTED_MAX && `${t('obstacles.more', { n: all.length - LISTED_MAX })} `}
        {t('obstacles.source')}
      </p>
    </section>
  );
}

/** Why a Pod of a real cluster has no node. The scheduler's decision is not visible, only its message. */
export function Unscheduled({ pod, object }: { pod: PodRow; object: Loose | undefined }) {
  const { t } = useTranslation('inspector');
  const message = object?.status?.conditions?.find((c) => c.type === 'PodScheduled')?.message;
  return (
    message && (
      <>
        <Obstacles pod={pod} />
        <h3>{t('schedulerSays')}</h3>
        <p>
          <Explained message={message} />
        </p>
      </>
    )
  );
}
