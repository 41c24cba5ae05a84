import { useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Experiment } from '../../../../../course/lessons/experiment/Experiment.ts';
import type { TimeNote } from '../../../../../protocol/timeNotes.ts';
import { useComparison } from '../../../../base/experiment/useComparison.ts';
import { useWorded } from '../../../../base/i18n/useWorded.ts';
import { useSize } from '../../../../base/kit/useSize.ts';
import { useTimeSettings } from '../../../../base/stores/timeSettings.ts';
import { useView } from '../../../../base/stores/viewStore.ts';
import { runHeads } from '../../../comparison/runHeads.ts';
import { EditorMarks } from '../EditorMarks.tsx';
import { mediumFor } from '../mediumFor.ts';
import { TimeRuns } from '../runs/TimeRuns.tsx';
import { showNote } from '../showNote.ts';
import { useTimeCaption } from '../useTimeCaption.ts';
import type { CompareAction } from './actions.ts';
import { ACTION_LABELS, suggestedAction } from './actions.ts';
import { changeText } from './changeText.ts';
import { conclusionOf } from './conclusionOf.ts';
import { contrasted, judgedHeads, withoutLoad } from './contrast.ts';
import type { Edit } from './Edit.ts';
import { EditVerdict } from './EditVerdict.tsx';
import { judgeEdit } from './judgeEdit.ts';
import { AS_APPLIED } from './versionControl.ts';

/** Runs the experiment of an edit on copies of the cluster, and draws both runs. */
export function ComparedEdit({
  edit,
  action,
  experiment,
}: {
  readonly edit: Edit;
  readonly action: CompareAction;
  readonly experiment: Experiment;
}) {
  const { i18n } = useTranslation('compareEdit');
  const worded = useWorded();
  const { state } = useComparison(experiment, {
    before: {},
    after: experiment.compare,
    snapshot: edit.snapshot,
    lastRequest: edit.lastRequest,
  });
  const [room, setRoom] = useState<HTMLElement | null>(null);
  const { width } = useSize(room);
  const isProjected = useView(({ presenting }) => presenting);
  const table = useTimeSettings((settings) => settings.table);
  const [event, announce] = useState('');
  const [notes, setNotes] = useState<readonly TimeNote[]>([]);
  const other = suggestedAction(edit, action);
  const judgment = judgeEdit(state, edit);
  const text = conclusionOf(state, judgment, {
    isImmutable: edit.isImmutable,
    otherAction: other && worded(ACTION_LABELS[other]),
    worded,
  });
  const caption = { en: text, ko: text };
  const isOpen = judgment.verdict === 'running' || !!judgment.problems?.remaining.length;
  const tone = isOpen && judgment.tone === 'neutral' ? 'warning' : judgment.tone;
  useTimeCaption({ caption, outcome: { tone, says: caption } }, event);
  const [before, after] = [state.before.time, state.after?.time];
  const runs = useMemo(
    () => [contrasted(before, after), contrasted(after, before)].map(withoutLoad),
    [before, after],
  );
  const titles = [{ setting: worded(AS_APPLIED) }, { setting: changeText(edit), isCode: true }];
  return (
    <div
      ref={setRoom}
      className="over-time-room compare-edit-room flex-column fills"
      data-difference={state.difference}
    >
      <EditVerdict {...judgment} edit={edit} />
      {width > 0 && (
        <TimeRuns
          heads={judgedHeads(runHeads(state, titles, i18n.language), judgment)}
          runs={runs}
          medium={mediumFor(width, isProjected)}
          table={table}
          onAnnounce={announce}
          onNotes={setNotes}
          onNote={showNote}
        />
      )}
      <EditorMarks notes={notes} />
    </div>
  );
}
