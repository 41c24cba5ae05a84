import { useTranslation } from 'react-i18next';
import { useProblems } from '../../../base/stores/problemStore.ts';
import { isAbout, problemKey } from '../../../base/stores/problemKey.ts';
import { LiveProblem } from './LiveProblem.tsx';

/** Renders the problems of an object or a Pod for the inspector. */
export function ObjectProblems({ of }: { readonly of: string }) {
  const { t } = useTranslation('problems');
  const own = useProblems().filter((p) => isAbout(p, of));
  return (
    <ul className="problem-stack spaced" aria-label={t('name')}>
      {own.map((problem) => (
        <li key={problemKey(problem)} className={`prose problem framed ${problem.tone}`}>
          <LiveProblem problem={problem} isDetailed />
        </li>
      ))}
    </ul>
  );
}
