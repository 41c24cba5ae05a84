import { useEffect, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { parseKey } from '../../../../protocol/keys.ts';
import type { TimeAction } from '../../../../protocol/overTime.ts';
import type { TimeOutcome } from '../../../../protocol/timeNotes.ts';
import { useWorded } from '../../../base/i18n/useWorded.ts';
import { late } from '../../../base/kit/late.tsx';
import { Loading } from '../../../base/kit/Loading.tsx';
import { useIsPinned } from '../../../base/kit/pinnable.ts';
import { useApplication } from '../../../base/stores/applicationStore.ts';
import { can } from '../../../base/stores/permissions.ts';
import { useTimeSettings } from '../../../base/stores/timeSettings.ts';
import { OutcomeText } from '../../comparison/OutcomeText.tsx';
import { useCompareRequest } from './compare/useCompareRequest.ts';
import { EditorMarks } from './EditorMarks.tsx';
import { SinceMenu } from './SinceMenu.tsx';
import { SubjectMenu } from './SubjectMenu.tsx';
import { likelySubject, subjectFor } from './subjects.ts';
import { TimeBody } from './TimeBody.tsx';
import { TimeTools } from './TimeTools.tsx';
import { useTimeCaption } from './useTimeCaption.ts';
import { useTimeView } from './useTimeView.ts';
import '../../../base/kit/progressBar.css';
import './overTime.css';

const CompareView = late(
  async () => (await import('./compare/CompareView.tsx')).CompareView,
  Loading,
);

/** At high speeds the recording lags a little behind the clock, which must not make the outcome flicker. */
const NEARLY_COMPLETE = 0.9;

function Outcome({ tone, says }: TimeOutcome) {
  const worded = useWorded();
  return (
    <OutcomeText className="over-time-outcome" tone={tone} data-id="time/outcome">
      {worded(says)}
    </OutcomeText>
  );
}

function Progress({ part }: { part: number }) {
  const { t } = useTranslation('overTime');
  return (
    <label className="over-time-progress flex-row">
      {t('replaying')}
      <progress className="progress-bar" value={part} />
    </label>
  );
}

function Empty({ subject }: { subject: string }) {
  const { t } = useTranslation('overTime');
  const why = subject === '' ? 'noWorkload' : 'noPods';
  return (
    <div className="empty-state prose fills" data-id={`time/${why}`}>
      <h2 className="heading">{t(why, { name: parseKey(subject).name })}</h2>
      <p>{t(`${why}.text`)}</p>
    </div>
  );
}

/** Returns the workload or node for a screen's subject. It stays once found, even if a named Pod is deleted. */
function useSubject(named: string): string {
  const found = useApplication(({ facts }) => {
    if (!facts) return named;
    return named === '' ? likelySubject(facts, []) : subjectFor(facts, named);
  });
  const [kept, keep] = useState({ named, found });
  const isOutdated = kept.named !== named || (kept.found === named && found !== named);
  if (isOutdated) keep({ named, found });
  return isOutdated ? found : kept.found;
}

interface LiveProps {
  readonly subject: string;
  /** Gets the user's recent actions on the subject. */
  readonly onActions: (actions: readonly TimeAction[]) => void;
}

function LivePicture({ subject, onActions }: LiveProps) {
  const { t } = useTranslation('overTime');
  const isOnSlide = useIsPinned();
  const {
    recording,
    explanation,
    starts = [],
    progress = 0,
  } = useTimeView(
    subject,
    useTimeSettings(({ since }) => since),
  ) ?? {};
  useEffect(() => {
    if (recording) onActions([...starts, ...recording.actions]);
  });
  const [event, announce] = useState('');
  const isBusy = subject !== '' && progress < 1;
  const hasRows = recording && (recording.pods.length > 0 || !!recording.schedule?.ticks.length);
  // A slide is never shown, or photographed for a handout, half drawn.
  const drawn = hasRows && explanation && !(isOnSlide && isBusy) && { recording, explanation };
  // The captions of a real cluster are its Events.
  const hasPage = !isOnSlide && can('seeInside');
  const isReplaying = isBusy && (!drawn || progress < NEARLY_COMPLETE);
  // The end of an unfinished replay must not be labeled "now".
  const replayed = useMemo(
    () => (recording && isReplaying ? { ...recording, isStill: true } : recording),
    [recording, isReplaying],
  );
  useTimeCaption(hasPage && (isReplaying ? 'replaying' : !!drawn && drawn.explanation), event);
  return (
    <section
      className="over-time flex-column"
      aria-label={t('name')}
      aria-busy={isBusy}
      data-id="region/time"
      data-subview
      data-slide={isOnSlide || undefined}
    >
      <header inert={isOnSlide} className="over-time-head flex-wrap">
        <div className="over-time-title flex-row">
          <SubjectMenu subject={recording?.subject ?? subject} />
          {recording && <SinceMenu recording={recording} starts={starts} />}
        </div>
        {isReplaying ? (
          <Progress part={progress} />
        ) : (
          drawn && <Outcome {...drawn.explanation.outcome} />
        )}
      </header>
      {drawn && <TimeBody {...drawn} recording={replayed!} onAnnounce={announce} />}
      {!drawn && (isBusy ? <Loading /> : <Empty subject={subject} />)}
      {drawn && hasPage && <EditorMarks notes={drawn.explanation.notes} />}
      {!hasPage && <output className="sr">{event}</output>}
      {subject && !isOnSlide && <TimeTools key={subject} subject={subject} />}
    </section>
  );
}

/** What happened to the Pods of a workload or a node, and why. Without a subject it picks a workload. */
export function OverTime({ subject: named }: { readonly subject: string }) {
  const subject = useSubject(named);
  const { request, report, choose, close } = useCompareRequest(subject);
  return request ? (
    <CompareView key={request.number} request={request} onAction={choose} onClose={close} />
  ) : (
    <LivePicture subject={subject} onActions={report} />
  );
}
