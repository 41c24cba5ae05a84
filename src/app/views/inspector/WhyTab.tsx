import { useTranslation } from 'react-i18next';
import type { PodRow } from '../../../protocol/rows.ts';
import { openWhy, useWhy } from '../../base/stores/whyStore.ts';
import { useAsked } from '../../base/session/useAsked.ts';
import { Refusals } from './Refusals.tsx';
import { WatchButton } from './WatchButton.tsx';
import { Button } from '../../base/kit/Button.tsx';
import { late } from '../../base/kit/late.tsx';

const WhySide = late(async () => (await import('./why/WhySide.tsx')).WhySide);

/** Explains a Pod's placement. While the full table is open, renders its side pane. */
export function WhyTab({ pod, object }: { pod: PodRow; object: unknown }) {
  const open = useWhy((s) => s.subject !== undefined && s.name === `${pod.namespace}/${pod.name}`);
  if (!open) return <Short pod={pod} />;
  return <WhySide pod={object} />;
}

function Short({ pod }: { pod: PodRow }) {
  const { t } = useTranslation('inspector');
  const key = `${pod.namespace}/${pod.name}`;
  const { value: d } = useAsked({ ask: 'decision', key }, pod);
  const whole = (
    <Button look="primary" data-id="button/why" onClick={() => openWhy({ key }, key)}>
      {t('why.table')}
    </Button>
  );
  if (!d) {
    return (
      <>
        <p className="prose">{t('why.none')}</p>
        {whole}
      </>
    );
  }
  return (
    <>
      {whole}
      {pod.node !== '' && (
        <section>
          <WatchButton pod={pod} />
        </section>
      )}
      {(d.refused.length > 0 || d.feasible.length === 0) && (
        <section aria-label={t('why.refused')}>
          <h3>{t('why.refused')}</h3>
          <Refusals d={d} />
        </section>
      )}
    </>
  );
}
