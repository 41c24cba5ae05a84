import { Presentation } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../../base/kit/Button.tsx';
import { useView } from '../../../base/stores/viewStore.ts';
import { turnToPage } from '../../curriculum/coursePage.ts';
import { isTeaching } from './sections.ts';
import './courseLayout.css';

/** Switches between learning and teaching in an embed, which has no top bar. */
export function TeachSwitch() {
  const { t } = useTranslation('coursePage');
  const isOn = useView(({ section }) => isTeaching(section));
  return (
    <Button
      look="bare"
      className="course-teach-switch"
      icon={Presentation}
      data-id="button/teach"
      aria-pressed={isOn}
      onClick={() => turnToPage(isOn ? '' : 'teach')}
    >
      {t('teach')}
    </Button>
  );
}
