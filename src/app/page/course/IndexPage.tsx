import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { CourseItem, Syllabus } from '../../../course/lessons/course/Syllabus.ts';
import { PHASES } from '../../../course/lessons/course/Syllabus.ts';
import { DOMAIN_IDS, DOMAINS } from '../../../course/lessons/domains.ts';
import { Segmented, Select } from '../../base/kit/choices.tsx';
import { ManualLink } from '../../base/kit/ManualLink.tsx';
import { LessonText } from '../curriculum/LessonText.tsx';
import { ItemRow } from './ItemRow.tsx';

const KINDS = ['all', 'lecture', 'experiment', 'lesson'] as const;
const DOMAIN_CHOICES = ['', ...DOMAIN_IDS] as const;

/** Only lessons have exam domains, so a choice in one control adjusts the other. */
interface Filter {
  readonly kind: (typeof KINDS)[number];
  readonly domain: (typeof DOMAIN_CHOICES)[number];
}

/** Every item of a course by chapter, filtered by kind or exam domain. */
export function IndexPage({ course }: { course: Syllabus }) {
  const { t } = useTranslation('coursePage');
  const [{ kind, domain }, setFilter] = useState<Filter>({ kind: 'all', domain: '' });
  const matches = (item: CourseItem) =>
    (kind === 'all' || item.kind === kind) && (domain === '' || item.domains?.includes(domain));
  const groups = course.chapters
    .map((chapter, index) => {
      const items = PHASES.flatMap((phase) => chapter[phase]).filter(matches);
      return { chapter, number: index + 1, items };
    })
    .filter(({ items }) => items.length > 0);
  return (
    <article className="course-section">
      <h2>{t('index')}</h2>
      {course.about && (
        <p className="course-lead">
          <LessonText text={course.about} />
        </p>
      )}
      <div className="course-controls flex-wrap">
        <Segmented
          label={t('index.kind')}
          idPrefix="index"
          values={KINDS}
          value={kind}
          textOf={(each) => t(`kinds.${each}`)}
          onChoose={(chosen) => setFilter({ kind: chosen, domain: '' })}
        />
        <div className="fields">
          <Select
            label={t('index.domain')}
            data-id="index/domain"
            values={DOMAIN_CHOICES}
            value={domain}
            textOf={(each) =>
              each ? `${t(`lessons:domain.${each}`)} (${DOMAINS[each]}%)` : t('index.allDomains')
            }
            onChoose={(chosen) => setFilter({ kind: 'lesson', domain: chosen })}
          />
        </div>
        <ManualLink page="lessons" />
      </div>
      <output className="course-lead">
        {groups.length === 0 ? t('index.none') : domain && t('lessons:domains.about')}
      </output>
      {groups.map(({ chapter, number, items }) => (
        <section key={chapter.id} className="course-index-group">
          <h3 className="flex-row">
            <span className="course-disc centring">{number}</span>{' '}
            <LessonText text={chapter.title} />
          </h3>
          <ul>
            {items.map((item, index) => (
              <li key={index} className="flex-spread">
                <ItemRow course={course} chapter={chapter} item={item} />
                <small>
                  {chapter.optional.includes(item) && `${t('phase.optional')} · `}
                  {t(`kind.${item.kind}`)}
                </small>
              </li>
            ))}
          </ul>
        </section>
      ))}
    </article>
  );
}
