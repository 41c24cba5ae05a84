import { Play } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import type { PodRow } from '../../../protocol/rows.ts';
import { Button } from '../../base/kit/Button.tsx';
import { showScheduling } from '../../base/session/showScheduling.ts';

/** Plays the scheduler's decision for a Pod on the map again. */
export function WatchButton({ pod }: { pod: PodRow }) {
  const { t } = useTranslation('inspector');
  return (
    <Button icon={Play} data-id="button/watch-scheduling" onClick={() => showScheduling(pod)}>
      {t('why.watch')}
    </Button>
  );
}
