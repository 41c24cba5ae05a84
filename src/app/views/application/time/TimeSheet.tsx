import { type ComponentProps, type ReactNode, useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { parseKey } from '../../../../protocol/keys.ts';
import type { TimeOutcome } from '../../../../protocol/timeNotes.ts';
import { useWorded } from '../../../base/i18n/useWorded.ts';
import { Loading } from '../../../base/kit/Loading.tsx';
import { OutcomeText } from '../../comparison/OutcomeText.tsx';
import type { TimeView } from '../../../../protocol/timeAnswer.ts';
import '../../../base/kit/progressBar.css';
import './overTime.css';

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

/** Returns what can be drawn of a recording, which may still be replayed. */
export function useDrawn(subject: string, view: TimeView | undefined, waitsForEnd = false) {
  const { recording, explanation, progress = 0 } = view ?? {};
  const isBusy = subject !== '' && progress < 1;
  const hasRows = recording && (recording.pods.length > 0 || !!recording.schedule?.ticks.length);
  const isDrawn = hasRows && explanation && !(waitsForEnd && isBusy);
  const isReplaying = isBusy && (!isDrawn || progress < NEARLY_COMPLETE);
  // The end of an unfinished replay must not be labeled "now".
  const replayed = useMemo(
    () => (recording && isReplaying ? { ...recording, isStill: true } : recording),
    [recording, isReplaying],
  );
  const drawn = isDrawn ? { recording: replayed!, explanation } : undefined;
  return { subject, drawn, progress, isBusy, isReplaying };
}

interface Props extends Omit<ComponentProps<'section'>, 'title'> {
  readonly shown: ReturnType<typeof useDrawn>;
  readonly title: ReactNode;
  /** The picture of what is drawn. */
  readonly body: ReactNode;
}

/** The head of Over time, above its picture or the reason why there is none. */
export function TimeSheet({ shown, title, body, children, ...section }: Props) {
  const { t } = useTranslation('overTime');
  const { subject, drawn, progress, isBusy, isReplaying } = shown;
  return (
    <section
      className="over-time flex-column"
      aria-label={t('name')}
      aria-busy={isBusy}
      data-id="region/time"
      data-subview
      {...section}
    >
      <header className="over-time-head flex-wrap">
        <div className="over-time-title flex-row">{title}</div>
        {isReplaying ? (
          <Progress part={progress} />
        ) : (
          drawn && <Outcome {...drawn.explanation.outcome} />
        )}
      </header>
      {drawn ? body : isBusy ? <Loading /> : <Empty subject={subject} />}
      {children}
    </section>
  );
}
