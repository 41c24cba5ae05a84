import { Presentation } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../../base/kit/Button.tsx';
import { chooseSection, useView } from '../../../base/stores/viewStore.ts';
import { isTeaching } from './sections.ts';
import './teachButton.css';

/** Switches the course page between what a learner and a teacher see. */
export function TeachButton() {
  const { t } = useTranslation('frame');
  const isOn = useView((s) => isTeaching(s.section));
  return (
    <Button
      look="bare"
      icon={Presentation}
      className="teach-button"
      data-id="button/teach"
      aria-pressed={isOn}
      onClick={() => chooseSection(isOn ? '' : 'teach')}
    >
      {t('teach')}
    </Button>
  );
}
