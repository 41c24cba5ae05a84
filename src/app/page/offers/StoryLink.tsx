import { useTranslation } from 'react-i18next';
import { Button } from '../../base/kit/Button.tsx';
import { playStory, useStorySkipped } from './skippedStory.ts';

/** Leads from a pasted application's diagram to the steps that it has left out. */
export function StoryLink() {
  const { t } = useTranslation('story');
  if (!useStorySkipped()) return null;
  return (
    <Button look="link" data-id="button/each-step" onClick={playStory}>
      {t('eachStep')}
    </Button>
  );
}
