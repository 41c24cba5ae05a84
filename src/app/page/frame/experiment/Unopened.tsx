import { useTranslation } from 'react-i18next';
import type { Problem } from '../../../../course/lessons/readDocument.ts';
import { Problems } from '../../curriculum/Problems.tsx';
import { PageLink } from './PageLink.tsx';
import '../../lessons/lessons.css';
import './experimentPage.css';

/** Says why the experiment of a link cannot be opened, and leads to the others. */
export function Unopened({ problems }: { problems: readonly Problem[] }) {
  const { t } = useTranslation('experiment');
  return (
    <div className="experiment-missing empty-state">
      <h2>{t('invalid')}</h2>
      <Problems problems={problems} />
      <PageLink
        className="btn btn-large"
        to={{ panel: 'lessons', section: 'index' }}
        target={window.top === window ? undefined : '_blank'}
      >
        {t('all')}
      </PageLink>
    </div>
  );
}
