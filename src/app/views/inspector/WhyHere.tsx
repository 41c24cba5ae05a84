import { useTranslation } from 'react-i18next';
import type { PodRow } from '../../../protocol/rows.ts';
import { Button } from '../../base/kit/Button.tsx';
import { useAsked } from '../../base/session/useAsked.ts';
import { openWhy } from '../../base/stores/whyStore.ts';
import { Refusals } from './Refusals.tsx';
import { WatchButton } from './WatchButton.tsx';

/** The scheduler's reason in short: its scene, or why no node fits. */
export function WhyHere({ pod }: { pod: PodRow }) {
  const { t } = useTranslation('inspector');
  const key = `${pod.namespace}/${pod.name}`;
  const { value: d } = useAsked({ ask: 'decision', key }, `${pod.node} ${pod.note}`);
  if (!d) return null;
  // Between the decision and its binding the Pod names no node yet.
  const node = pod.node || (d.node ?? '');
  const title = node === '' ? t('why.nowhere') : t('why.here', { node });
  return (
    <section aria-label={title}>
      <h3 className="with-link flex-spread">
        {title}
        <Button look="link" onClick={() => openWhy({ key }, key)}>
          {t('why.table')}
        </Button>
      </h3>
      {node === '' ? <Refusals d={d} /> : <WatchButton pod={pod} />}
    </section>
  );
}
