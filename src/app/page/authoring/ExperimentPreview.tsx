import { BookmarkPlus, Check, ExternalLink } from 'lucide-react';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Choices, Experiment } from '../../../course/lessons/experiment/Experiment.ts';
import { findDocument, useDocuments } from '../../base/documents/documents.ts';
import { contentOf } from '../../base/documents/kinds.ts';
import { DRAFT_EXPERIMENT } from '../../base/experimentFiles/experimentNames.ts';
import { saveExperiment } from '../../base/experimentFiles/ownExperiments.ts';
import { Button } from '../../base/kit/Button.tsx';
import { late } from '../../base/kit/late.tsx';
import { Loading } from '../../base/kit/Loading.tsx';
import { pageClock } from '../../base/kit/pageClock.ts';
import { loadExperimentView } from '../experiments/loadExperimentView.ts';
import { useExperimentLink } from './experiment/useExperimentLink.ts';
import { setDraft, TYPING_PAUSE_MS } from '../curriculum/draft/draft.ts';

const ExperimentView = late(loadExperimentView, Loading);

function Actions({ experiment, source }: { experiment: Experiment; source: string }) {
  const { t } = useTranslation('ownExperiments');
  const saved = useDocuments(() => contentOf(findDocument('experiment', experiment.id)));
  const state = saved === source ? 'kept' : saved === undefined ? 'keep' : 'replace';
  return (
    <div className="flex-wrap">
      <Button
        icon={state === 'kept' ? Check : BookmarkPlus}
        data-id="editor/keep"
        onClick={() => saveExperiment({ experiment, source })}
      >
        {t(state, { id: experiment.id })}
      </Button>
      <a
        className="btn"
        href={useExperimentLink(DRAFT_EXPERIMENT, source)}
        target="_blank"
        rel="noopener"
        data-id="editor/try"
        // That page's way back to the editor reads the stored draft.
        onClick={() => setDraft(source)}
      >
        <ExternalLink size={14} aria-hidden />
        {t('try')}
      </a>
    </div>
  );
}

interface Props {
  /** Is undefined while the text has mistakes. */
  readonly experiment: Experiment | undefined;
  readonly source: string;
}

/** Runs the experiment that is being written whenever the typing pauses. The chosen values stay. */
export function ExperimentPreview({ experiment, source }: Props) {
  const [shown, setShown] = useState(experiment);
  const [choices, setChoices] = useState<Choices>();
  useEffect(() => {
    if (!experiment) return undefined;
    return pageClock.after(TYPING_PAUSE_MS, () => setShown(experiment));
  }, [experiment]);
  return (
    <>
      {experiment && <Actions experiment={experiment} source={source} />}
      {shown && (
        <div className="experiment-preview" inert={!experiment}>
          <ExperimentView
            key={JSON.stringify(shown)}
            experiment={shown}
            layout="embed"
            choices={choices}
            onChoose={setChoices}
          />
        </div>
      )}
    </>
  );
}
