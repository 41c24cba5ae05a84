import { useEffect, useState } from 'react';
import type { TimeAction } from '../../../../protocol/overTime.ts';
import { late } from '../../../base/kit/late.tsx';
import { Loading } from '../../../base/kit/Loading.tsx';
import { useApplication } from '../../../base/stores/applicationStore.ts';
import { can } from '../../../base/stores/permissions.ts';
import { useTimeSettings } from '../../../base/stores/timeSettings.ts';
import { useCompareRequest } from './compare/useCompareRequest.ts';
import { EditorMarks } from './EditorMarks.tsx';
import { SinceMenu } from './SinceMenu.tsx';
import { SubjectMenu } from './SubjectMenu.tsx';
import { likelySubject, subjectFor } from './subjects.ts';
import { TimeTools } from './TimeTools.tsx';
import { useTimeCaption } from './useTimeCaption.ts';
import { useTimeView } from './useTimeView.ts';
import { LiveBody } from './LiveBody.tsx';
import { TimeSheet, useDrawn } from './TimeSheet.tsx';

const CompareView = late(
  async () => (await import('./compare/CompareView.tsx')).CompareView,
  Loading,
);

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
  const view = useTimeView(
    subject,
    useTimeSettings(({ since }) => since),
  );
  const { recording, starts = [] } = view ?? {};
  useEffect(() => {
    if (recording) onActions([...starts, ...recording.actions]);
  });
  const [event, announce] = useState('');
  const shown = useDrawn(subject, view);
  const { drawn, isReplaying } = shown;
  // The captions of a real cluster are its Events.
  const hasPage = can('seeInside');
  useTimeCaption(hasPage && (isReplaying ? 'replaying' : !!drawn && drawn.explanation), event);
  const title = (
    <>
      <SubjectMenu subject={recording?.subject ?? subject} />
      {recording && <SinceMenu recording={recording} starts={starts} />}
    </>
  );
  return (
    <TimeSheet {...{ shown, title }} body={drawn && <LiveBody {...drawn} onAnnounce={announce} />}>
      {drawn && hasPage && <EditorMarks notes={drawn.explanation.notes} />}
      {!hasPage && <output className="sr">{event}</output>}
      {subject && <TimeTools key={subject} subject={subject} />}
    </TimeSheet>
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
