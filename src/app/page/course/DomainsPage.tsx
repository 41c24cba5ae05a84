import { Check } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { DOMAIN_IDS, DOMAINS } from '../../../lessons/domains.ts';
import { entriesOf, taskKeys, useCatalogue } from '../curriculum/catalogue.ts';
import { useProgress } from '../curriculum/progress.ts';
import { LessonLink } from './LessonLink.tsx';

/** All lessons by the exam domains that they serve. */
export function DomainsPage() {
  const { t } = useTranslation('lessons');
  const entries = useCatalogue((c) => c.courses).flatMap(entriesOf);
  const done = useProgress((p) => p.done);
  return (
    <>
      <header className="flex-wrap">
        <h3>{t('page.domains')}</h3>
        <p className="dim">{t('domains.about')}</p>
      </header>
      <table className="ruled">
        <tbody>
          {DOMAIN_IDS.map((domain) => (
            <tr key={domain}>
              <th scope="row">
                {t(`domain.${domain}`)} <small>{DOMAINS[domain]}%</small>
              </th>
              <td>
                <ul className="lesson-links flex-wrap">
                  {entries
                    .filter((e) => e.lesson.domains.includes(domain))
                    .map((entry) => (
                      <li key={`${entry.course}/${entry.lesson.id}`} className="flex-row">
                        {taskKeys(entry).every((key) => done.includes(key)) && (
                          <Check size={14} className="passed" aria-label={t('isDone')} />
                        )}
                        <LessonLink entry={entry} />
                      </li>
                    ))}
                </ul>
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </>
  );
}
