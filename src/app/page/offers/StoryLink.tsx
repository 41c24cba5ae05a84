import { useTranslation } from 'react-i18next';
import { Button } from '../../base/kit/Button.tsx';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { showView } from '../../base/stores/viewStore.ts';
import { playStory, useStorySkipped } from './skippedStory.ts';

/** Leads from a pasted application's diagram to the steps that it has left out, or to its users on the map. */
export function StoryLink() {
  const { t } = useTranslation('story');
  const hasUsers = useCluster((s) => s.load);
  if (!useStorySkipped()) return null;
  if (hasUsers)
    return (
      <Button look="link" data-id="button/see-users" onClick={() => showView('cluster')}>
        {t('seeUsers')}
      </Button>
    );
  return (
    <Button look="link" data-id="button/each-step" onClick={playStory}>
      {t('eachStep')}
    </Button>
  );
}
