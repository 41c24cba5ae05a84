import { ExternalLink } from 'lucide-react';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Choices } from '../../../../course/lessons/experiment/Experiment.ts';
import type { ExperimentEntry } from '../../../base/experimentFiles/ExperimentEntry.ts';
import { RichText } from '../../../base/kit/RichText.tsx';
import { Sprite } from '../../../base/kit/Sprite.tsx';
import { queryParameters } from '../../../base/link/address.ts';
import type { ExperimentFigure } from '../../../base/link/blockPanels.ts';
import { EXPERIMENT_FIGURES } from '../../../base/link/blockPanels.ts';
import { formatChoices } from '../../experiments/linkedChoices.ts';
import { LinkedExperiment } from '../experiment/LinkedExperiment.tsx';
import { followHeight } from './blockForm.ts';

interface Props {
  /** Takes the place of the experiment that the URL names. */
  readonly figure: ExperimentFigure | undefined;
}

/** Returns the URL of the experiment's own page. `values` is undefined until the reader chooses one. */
function pageUrl(id: string | undefined, values: string | undefined): string {
  const own = queryParameters(window.location.search);
  const parameters = Object.entries({
    experiment: id ?? own.get('experiment'),
    case: own.get('case'),
    values: values ?? own.get('values'),
    seed: own.get('seed'),
    lang: own.get('lang'),
  }).flatMap(([name, value]) => (value ? [[name, value]] : []));
  return `?${new URLSearchParams(parameters)}${id ? '' : window.location.hash}`;
}

/** An experiment in another page. */
export function ExperimentEmbed({ figure }: Props) {
  const id = figure && EXPERIMENT_FIGURES[figure];
  const { t } = useTranslation('block');
  const [entry, setEntry] = useState<ExperimentEntry>();
  const [choices, setChoices] = useState<Choices>();
  const [isDrawn, setDrawn] = useState(false);
  useEffect(() => {
    // The heights of the stages of loading would make the host's text jump.
    if (isDrawn) followHeight();
  }, [isDrawn]);
  useEffect(() => {
    // Without these syllables, the system's own font is used.
    import('../../../base/kit/hangul.css').catch(() => undefined);
  }, []);
  return (
    <main className="block-experiment" aria-label={figure && t(`figure.${figure}`)}>
      <Sprite />
      {queryParameters(window.location.search).get('nodes') && (
        <p className="block-ignored warning-note" role="note">
          <RichText text={t('ownNodes')} />
        </p>
      )}
      <LinkedExperiment
        id={id}
        layout="embed"
        onOpen={setEntry}
        onChoose={setChoices}
        onDrawn={() => setDrawn(true)}
      />
      {entry && (
        <footer className="block-bar flex-row">
          <a
            className="flex-row"
            href={pageUrl(id, choices && formatChoices(entry.experiment, choices))}
            target="_blank"
            rel="noopener"
            data-id="link/open"
          >
            {t('open')} <ExternalLink size={14} aria-hidden />
          </a>
        </footer>
      )}
    </main>
  );
}
