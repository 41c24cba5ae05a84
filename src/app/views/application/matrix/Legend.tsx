import { useTranslation } from 'react-i18next';
import type { ReachMatrix } from '../../../../protocol/reach.ts';
import { RichText } from '../../../base/kit/RichText.tsx';
import { PassageIcon } from './PassageIcon.tsx';

/** Explains the marks of the cells. */
export function Legend({ matrix: { cells, omitted } }: { matrix: ReachMatrix }) {
  const { t } = useTranslation('reach');
  const hasPartly = cells.some((row) => row.some((cell) => cell.passage === 'partly'));
  const passages = ['open', 'allowed', 'dropped', 'partly'] as const;
  return (
    <ul className="reach-legend flex-column">
      {passages.slice(0, hasPartly ? 4 : 3).map((passage) => (
        <li key={passage}>
          <PassageIcon passage={passage} />
          <span>
            <RichText text={t(`legend.${passage}`)} />
          </span>
        </li>
      ))}
      {omitted > 0 && <li className="reach-omitted">{t('omitted', { count: omitted })}</li>}
    </ul>
  );
}
