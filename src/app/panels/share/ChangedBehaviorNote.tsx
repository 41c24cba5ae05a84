import { useTranslation } from 'react-i18next';
import { NoteBar } from '../../base/kit/NoteBar.tsx';
import { showChangedBehavior, useChangedBehavior } from '../../base/stores/changedBehavior.ts';

/** Says what may behave differently in the work of an earlier release. */
export function ChangedBehaviorNote() {
  const { t } = useTranslation('share');
  const { containers, webhooks = [] } = useChangedBehavior() ?? {};
  const sentences = [
    t('changed'),
    containers && t('changed.containers'),
    webhooks.length > 0 && t('changed.webhooks', { names: webhooks.join(', ') }),
  ];
  return (
    <NoteBar
      name="changed"
      text={sentences.filter(Boolean).join(' ')}
      onClose={() => showChangedBehavior(undefined)}
    />
  );
}
