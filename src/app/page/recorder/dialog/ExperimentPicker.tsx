import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import experiments from 'virtual:experiment-list';
import { EXPERIMENT_TOPICS } from '../../../../course/lessons/experiment/topics.ts';
import { documentsOf } from '../../../base/documents/documents.ts';
import { contentOf } from '../../../base/documents/kinds.ts';
import { Button, CloseButton } from '../../../base/kit/Button.tsx';
import { Dialog } from '../../../base/kit/Dialog.tsx';
import { plainTitle } from '../../../base/kit/plainTitle.ts';
import { translate } from '../../../base/kit/translate.ts';
import { ExperimentThumbnail } from '../ExperimentThumbnail.tsx';

/** The fields of a slide that name an experiment. Only the teacher's own ones have a source. */
interface Chosen {
  readonly experiment: string;
  readonly title: string;
  readonly source: string | undefined;
}

interface Props {
  readonly onChoose: (chosen: Chosen) => void;
  readonly onClose: () => void;
}

/** Returns the experiments that have every word in their topic, id or question in any language. */
function findExperiments(query: string) {
  const words = query.toLowerCase().split(/\s+/);
  const matches = (...texts: string[]): boolean =>
    words.every((word) => texts.join(' ').toLowerCase().includes(word));
  const own = documentsOf('experiment')
    .filter(({ key, name }) => matches(key, name))
    .map((saved): Chosen => ({
      experiment: saved.key,
      title: saved.name,
      source: contentOf(saved),
    }));
  const topics = EXPERIMENT_TOPICS.map((topic) => {
    const heading = translate(`lessons:questions.${topic}`);
    const found = experiments
      .filter(
        (one) => one.topic === topic && matches(heading, one.id, ...Object.values(one.question)),
      )
      .map(({ id, question }): Chosen => ({
        experiment: id,
        title: plainTitle(question),
        source: undefined,
      }));
    return { heading, found };
  });
  return [{ heading: translate('lessons:page.my-experiments'), found: own }, ...topics].filter(
    ({ found }) => found.length > 0,
  );
}

/** Lets the teacher search for an experiment. Enter chooses the first result. */
export function ExperimentPicker({ onChoose, onClose }: Props) {
  const { t } = useTranslation('strip');
  const [query, setQuery] = useState('');
  const groups = findExperiments(query);
  const all = groups.flatMap(({ found }) => found);
  const choose = (chosen: Chosen): void => {
    onChoose(chosen);
    onClose();
  };
  return (
    <Dialog
      className="recorded-picker fields"
      title={t('picker.title')}
      about={t('picker.about')}
      onClose={onClose}
    >
      <form
        className="flex-spread"
        onSubmit={(event) => {
          event.preventDefault();
          if (query.trim() && all[0]) choose(all[0]);
        }}
      >
        <input
          type="search"
          className="grow"
          aria-label={t('picker.search')}
          placeholder={t('picker.search')}
          value={query}
          onChange={(event) => setQuery(event.target.value)}
        />
        <output className="fine-print">{t('picker.found', { count: all.length })}</output>
      </form>
      <div className="fills">
        {all.length === 0 && <p className="empty-state prose">{t('picker.none')}</p>}
        {groups.map(({ heading, found }) => (
          <section key={heading} className="question-group">
            <h3 className="subheading">{heading}</h3>
            <ul className="question-cards">
              {found.map((one) => (
                <li key={one.experiment}>
                  <Button
                    look="plain"
                    data-id={`experiment/${one.experiment}`}
                    onClick={() => choose(one)}
                  >
                    <ExperimentThumbnail id={one.source ? undefined : one.experiment} />
                    <span>{one.title}</span>
                  </Button>
                </li>
              ))}
            </ul>
          </section>
        ))}
      </div>
      <CloseButton className="dialog-corner" onClick={onClose} />
    </Dialog>
  );
}
