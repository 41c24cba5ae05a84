import { Pencil } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import experiments from 'virtual:experiment-list';
import { EXPERIMENT_TOPICS } from '../../../lessons/experiment/topics.ts';
import { OWN_SECTION } from '../../base/experimentFiles/experimentNames.ts';
import { Button } from '../../base/kit/Button.tsx';
import { experimentUrl } from '../../base/link/experimentUrl.ts';
import { handedIn } from '../../base/session/handedIn.ts';
import { turnToPage } from '../curriculum/catalogue.ts';
import { editLesson } from '../curriculum/draft/draft.ts';
import EXAMPLE from '../authoring/experiment/example.yaml?raw';
import { LessonText } from '../curriculum/LessonText.tsx';
import { ExperimentThumbnail } from '../recorder/ExperimentThumbnail.tsx';
import '../recorder/experimentThumbnail.css';

function Card({ id, question }: (typeof experiments)[number]) {
  return (
    <li>
      <a
        href={experimentUrl(id)}
        target={handedIn().isBlock ? '_blank' : undefined}
        rel="noopener"
        data-id={`experiment/${id}`}
      >
        <ExperimentThumbnail id={id} />
        <LessonText text={question} />
      </a>
    </li>
  );
}

/** The questions that experiments answer, by topic. */
export function ExperimentsPage() {
  const { t } = useTranslation('lessons');
  return (
    <>
      <header className="flex-wrap question-header">
        <h3>{t('questions.title')}</h3>
        <p className="dim">{t('questions.about')}</p>
        <Button icon={Pencil} data-id="experiments/write" onClick={() => editLesson(EXAMPLE)}>
          {t('editor.experimentTitle')}
        </Button>
        <Button data-id="experiments/own" onClick={() => turnToPage(OWN_SECTION)}>
          {t('page.my-experiments')}
        </Button>
      </header>
      {EXPERIMENT_TOPICS.map((topic) => (
        <section key={topic} className="question-group">
          <h4 className="subheading">{t(`questions.${topic}`)}</h4>
          <ul className="question-cards">
            {experiments
              .filter((experiment) => experiment.topic === topic)
              .map((experiment) => (
                <Card key={experiment.id} {...experiment} />
              ))}
          </ul>
        </section>
      ))}
    </>
  );
}
