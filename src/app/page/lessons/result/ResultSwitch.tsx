import { useEffect, useState } from 'react';
import { createPortal } from 'react-dom';
import { useTranslation } from 'react-i18next';
import type { Attempt, TaskStatus } from '../../../../course/lessons/Attempt.ts';
import { fill } from '../../../../course/lessons/variables.ts';
import type { Side } from '../../../base/kit/BeforeAfter.tsx';
import { Segmented } from '../../../base/kit/choices.tsx';
import { Guard } from '../../../base/kit/Guard.tsx';
import { late } from '../../../base/kit/late.tsx';
import { Loading } from '../../../base/kit/Loading.tsx';
import { useEscape } from '../../../base/kit/useEscape.ts';
import { useRootClass } from '../../../base/kit/useRootClass.ts';
import { navigate } from '../../../base/screen/navigate.ts';
import { handedIn } from '../../../base/session/handedIn.ts';
import { readCluster } from '../../../base/stores/clusterStore.ts';
import { useResultPlace } from '../../../base/stores/lessonStore.ts';
import { useHistoryVersion } from '../../../base/stores/terminalHistory.ts';
import { useView } from '../../../base/stores/viewStore.ts';
import { useWork } from '../../../base/stores/workStore.ts';
import { wantPicture } from '../../../panels/editor/apply/besideApply.ts';
import { liveResult, namedPicture } from './resultPictures.ts';
import '../../../base/kit/beforeAfter.css';
import './result.css';

const ResultStills = late(async () => (await import('./ResultStills.tsx')).ResultStills, Loading);

const CHOICES = ['before', 'after', 'live'] as const;

interface Props {
  readonly attempt: Attempt;
  readonly status: TaskStatus;
}

/** A task that ends while the learner looks through the history leaves the page as it is, and so does one in an embed. */
const keepsPage = (): boolean => readCluster().past?.inPast === true || handedIn().isBlock;

/** Opens a result that has both moments on its axis. */
function showLiveResult({ lesson }: Attempt, index: number, vars: TaskStatus['vars']): void {
  const live = liveResult(lesson.tasks[index]!);
  // A task can end by itself while the page Lessons is open, which stays.
  if (live && useView.getState().inPlace !== 'lessons' && !keepsPage())
    navigate({ view: 'application', show: live.show, subject: fill(live.subject, vars) });
}

/** Calls a function whenever the learner acts on the live cluster or goes to a part of it. Returns how to stop. */
function followUse(onUse: () => void): () => void {
  const stops = [
    useHistoryVersion.subscribe(onUse),
    useWork.subscribe((now, was) => now.clusters !== was.clusters && onUse()),
    useView.subscribe(({ view, viewClicks, inPlace }, was) => {
      if (view !== was.view || viewClicks !== was.viewClicks || (inPlace && !was.inPlace)) onUse();
    }),
  ];
  return () => stops.forEach((stop) => stop());
}

/** Switches between the stills of a finished task and the live cluster. A task that names its result opens After. */
export function ResultSwitch({ attempt, status: { index, vars } }: Props) {
  const { t } = useTranslation(['taskResult', 'beforeAfter']);
  const place = useResultPlace();
  const [side, setSide] = useState<Side | undefined>(() =>
    namedPicture(attempt.lesson.tasks[index]!) && !keepsPage() ? 'after' : undefined,
  );
  const close = (): void => setSide(undefined);
  useEffect(() => {
    showLiveResult(attempt, index, vars);
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- a finished task's variables stay
  }, [attempt, index]);
  useEffect(() => {
    return followUse(() => setSide(undefined));
  }, []);
  const isShown = place !== null && side !== undefined;
  useEscape(isShown && close, 'front');
  useRootClass('shows-result', isShown);
  const choose = (choice: (typeof CHOICES)[number]): void => {
    wantPicture();
    setSide(choice === 'live' ? undefined : choice);
  };
  // Embeds and presentations have no place for the stills.
  if (!place) return null;
  return (
    <>
      <Segmented
        className="before-after-switch result-switch"
        idPrefix="result"
        label={t('beforeAfter:label')}
        values={CHOICES}
        value={side ?? 'live'}
        textOf={(choice) => (choice === 'live' ? t('live') : t(`beforeAfter:${choice}`))}
        onChoose={choose}
      />
      {side &&
        createPortal(
          <section className="task-result" aria-label={t('region')} data-id="region/result">
            <Guard what="panel">
              <ResultStills {...{ attempt, index, side }} />
            </Guard>
          </section>,
          place,
        )}
    </>
  );
}
