import type { CSSProperties } from 'react';
import { Fragment, useEffect, useEffectEvent, useState } from 'react';
import type { TimeRecording } from '../../../../../protocol/overTime.ts';
import type { TimeNote } from '../../../../../protocol/timeNotes.ts';
import { Loading } from '../../../../base/kit/Loading.tsx';
import { useSize } from '../../../../base/kit/useSize.ts';
import { RunError } from '../../../comparison/RunError.tsx';
import { HEAD_HEIGHT } from '../../../comparison/RunHead.ts';
import { RunHeading } from '../../../comparison/RunHeading.tsx';
import { RunsAnnouncement } from '../../../comparison/RunsAnnouncement.tsx';
import { useRunNames } from '../../../comparison/useRunNames.ts';
import { NoteList } from '../NoteList.tsx';
import type { PlacedPanel } from '../picture/layout/layOutPanel.ts';
import { TimeCanvas } from '../picture/TimeCanvas.tsx';
import { nameInKey, say } from '../picture/words.ts';
import { RunsTable } from './RunsTable.tsx';
import type { TimeRunsProps } from './TimeRunsProps.ts';
import { usePlayed } from './usePlayed.ts';
import { useRunsLayout } from './useRunsLayout.ts';
import '../overTime.css';
import './timeRuns.css';

/** The height for which a phone's picture is laid out, px. It takes more if its rows need it. */
const PHONE_HEIGHT = 360;

/** The same for a wider picture that can grow, with its heading. */
const GROWING_HEIGHT = 560;

function useNotesReport({ onNotes }: TimeRunsProps, notes: readonly TimeNote[]): void {
  const report = useEffectEvent(() => onNotes?.(notes));
  const fields = JSON.stringify(notes.map(({ field }) => field));
  useEffect(() => {
    report();
    // oxlint-disable-next-line react/exhaustive-effect-dependencies -- only other fields are worth a report
  }, [fields]);
}

/** Says so if a run has no room for all its Pods. A phone's rows may have no room for their workload's name. */
function omissionText(
  panel: PlacedPanel | undefined,
  recording: TimeRecording | undefined,
): string {
  const shown = new Set(panel?.rows.flatMap(({ row }) => row.pods)).size;
  const pods = recording?.pods.length ?? 0;
  if (panel && shown < pods) return say('pods.shown', { shown, pods });
  const isNameless = panel?.rows.some(({ row }) => row.names.at(-1) === say('role.new'));
  return isNameless && recording ? nameInKey(recording.subject) : '';
}

/** Over time for one run, or for two runs over one axis, with their headings. It reads no cluster. */
export function TimeRuns(props: TimeRunsProps) {
  const { heads, runs, medium, grows, table, onNote, onAnnounce } = props;
  const [room, setRoom] = useState<HTMLElement | null>(null);
  const { width, height: measured } = useSize(room);
  const height = grows ? GROWING_HEIGHT : measured;
  const hasError = heads.some(({ error }) => error);
  const free = (hasError ? height / 2 : height) - HEAD_HEIGHT[medium] - 2;
  const size = { width, height: medium === 'phone' ? PHONE_HEIGHT : Math.max(1, free) };
  const { layout, isPair, ...cursor } = useRunsLayout(props, size);
  const played = usePlayed(props, layout);
  const names = useRunNames(heads);
  const allNotes = runs.flatMap((run) => run?.explanation?.notes ?? []);
  useNotesReport(props, table ? allNotes : (layout?.numbered ?? []));
  const heading = (index: number) => (
    <RunHeading
      {...{ heads, index, medium }}
      remark={isPair ? omissionText(layout?.panels[index], runs[index]?.recording) : ''}
    />
  );
  const picture = layout ? (
    <>
      <div className="time-runs-picture">
        {isPair && (
          <div
            className="time-runs-second"
            style={{ top: layout.panels[0]!.bottom * layout.scale }}
          >
            {heading(1)}
          </div>
        )}
        <TimeCanvas
          {...{ ...cursor, layout, onNote }}
          names={heads.length > 1 ? names : []}
          played={played?.until}
          onAnnounce={(sentence) => onAnnounce?.(sentence)}
        />
      </div>
      <NoteList notes={layout.numbered} only={layout.unplaced} onNote={onNote} />
    </>
  ) : (
    <Loading />
  );
  const style = layout && {
    '--run-name-width': `${(layout.left - layout.margin) * layout.scale}px`,
    '--run-margin': `${layout.margin * layout.scale}px`,
  };
  const shown = hasError ? [...heads.keys()] : [isPair ? 0 : cursor.main];
  return (
    <div
      className="time-runs flex-column"
      data-medium={medium}
      data-grows={(grows && !table) || undefined}
      data-playing={played && ''}
      style={style as CSSProperties}
    >
      {table ? (
        <RunsTable {...props} />
      ) : (
        <div ref={setRoom} className="time-runs-room">
          {shown.map((run, place) => (
            // The picture keeps the focus when it changes between both runs and a close-up.
            <Fragment key={place}>
              {heading(run)}
              {heads[run]!.error ? <RunError error={heads[run]!.error} /> : picture}
            </Fragment>
          ))}
        </div>
      )}
      <RunsAnnouncement heads={heads} />
    </div>
  );
}
