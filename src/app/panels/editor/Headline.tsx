import { useTranslation } from 'react-i18next';
import { Button } from '../../base/kit/Button.tsx';
import { handedIn } from '../../base/session/handedIn.ts';
import { useEditor } from '../../base/stores/editorStore.ts';
import { writeOwn } from './templates/writeOwn.ts';
import './headline.css';

/**
 * Says what the page is and where to begin, until the user edits or opens another file. It `isCovered`
 * from the click on Templates, which has a button of the same name that scripts look for.
 */
export function Headline({ isCovered = false }: { isCovered?: boolean }) {
  const { t } = useTranslation('editor');
  if (!useEditor((s) => s.untouched)) return null;
  return (
    <div className="headline">
      <h2>
        {t('headline.first')} <span>{t('headline.second')}</span>
      </h2>
      <p className="flex-wrap" aria-hidden={isCovered || undefined}>
        <Button look="link" data-id="headline/course" onClick={() => void handedIn().startCourse()}>
          {t('headline.course')}
        </Button>
        <Button look="link" data-id="headline/own" onClick={writeOwn}>
          {t('headline.own')}
        </Button>
      </p>
    </div>
  );
}
