import { ChevronDown, Search } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { can } from '../../../base/stores/permissions.ts';
import { useApplying } from '../../../panels/editor/apply/applying.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { Mark } from '../../../base/kit/Mark.tsx';
import {
  requestExamination,
  useExamination,
  useProblems,
} from '../../../base/stores/problemStore.ts';
import type { Rejection } from '../../../base/stores/rejections.ts';
import { showRejection, useRejections, useWarnings } from '../../../base/stores/rejections.ts';
import { podVerdict } from '../applicationStatus.ts';
import { useApplication } from '../../../base/stores/applicationStore.ts';
import { ProblemList } from './ProblemList.tsx';
import { shownDraft, useDraft } from '../../../base/stores/draftStore.ts';

function ExamineButton({ isBusy }: { isBusy: boolean }) {
  const { t } = useTranslation('problems');
  const text = t(isBusy ? 'examining' : 'examine');
  return (
    <Button
      icon={Search}
      className="problem-count"
      data-id="problems/examine"
      title={t('examine.why')}
      aria-label={text}
      aria-disabled={isBusy}
      onClick={requestExamination}
    >
      <span className="problem-words">{text}</span>
    </Button>
  );
}

const MARKS = {
  none: 'ready',
  starting: 'creating',
  unready: 'notready',
  failing: 'error',
} as const;

/** Renders the number of rejected objects or of warnings. It leads to the first one. */
function VerdictCount({ verdicts, text }: { verdicts: readonly Rejection[]; text: string }) {
  const { ok } = verdicts[0]!;
  return (
    <Button
      className={`problem-count ${ok ? 'amber' : 'red'}`}
      data-id={ok ? 'problems/warnings' : 'problems/rejected'}
      title={text}
      aria-label={text}
      onClick={() => showRejection(verdicts[0]!, true)}
    >
      <Mark name={ok ? 'n-pressure' : 'error'} />
      <span className="problem-words">{text}</span>
      <span className="problem-digits" data-count={verdicts.length} />
    </Button>
  );
}

/** Renders "No problems", or the Pods or warnings that it would contradict. The Pods are those of the diagram. */
function PodCount() {
  const { t } = useTranslation('problems');
  const facts = useApplication((s) => s.facts);
  const warnings = useWarnings();
  if (!facts) return null;
  const { state, count } = podVerdict(facts);
  if (state === 'none' && warnings.length > 0)
    return <VerdictCount verdicts={warnings} text={t('warnings', { count: warnings.length })} />;
  const text = state === 'none' ? t('none') : t(`pods.${state}`, { count });
  return (
    <p className="problem-count" data-id={`problems/${state}`} title={text}>
      <Mark name={MARKS[state]} />
      <span className="problem-words cut">{text}</span>
    </p>
  );
}

function Count() {
  const { t } = useTranslation('problems');
  const { t: editorText } = useTranslation('editor');
  const problems = useProblems();
  const count = problems.length;
  const isApplying = useApplying((s) => s.pending);
  const examination = useExamination();
  const rejected = useRejections().filter(({ verb }) => verb === 'failed');
  if (examination !== 'examined')
    return can('change') && <ExamineButton isBusy={examination === 'requested'} />;
  if (count === 0 && rejected.length > 0)
    return (
      <VerdictCount
        verdicts={rejected}
        text={editorText('objects.failed', { count: rejected.length })}
      />
    );
  if (count === 0) return isApplying ? null : <PodCount />;
  return (
    <ProblemList problems={problems}>
      <Mark name={problems.some((p) => p.tone === 'red') ? 'error' : 'n-pressure'} />
      <span className="problem-words">{t('count', { count })}</span>
      <span className="problem-digits" data-count={count} />
      <ChevronDown size={14} aria-hidden />
    </ProblemList>
  );
}

/** Renders the number of problems in the view bar. It opens their list. Beside a draft it only keeps its room. */
export function ProblemCount() {
  const hasDraft = useDraft((s) => shownDraft(s) !== undefined);
  return hasDraft ? (
    <div className="problem-count-room">
      <Count />
    </div>
  ) : (
    <Count />
  );
}
