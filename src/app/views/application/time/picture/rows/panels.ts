// What the overview and the close-up contain.
import type { TimeAction } from '../../../../../../protocol/overTime.ts';
import type { NoteAnchor, TimeNote } from '../../../../../../protocol/timeNotes.ts';
import type { CloseUp, TimeInput } from '../TimePictureProps.ts';
import { isConfig } from './configRows.ts';
import { allLanes, chooseLanes } from './lanes.ts';
import { podRow, podRows, selectedPod } from './podRows.ts';
import type { Period, Row } from './Row.ts';
import { isCited } from './Row.ts';
import { isWithin, touches } from './spans.ts';
import { serviceRows, upperRows } from './upperRows.ts';

/** Rows over one linear axis. */
export interface Panel extends Period {
  readonly isCloseUp: boolean;
  readonly zero: number;
  readonly endsNow: boolean;
  readonly rows: readonly Row[];
  readonly notes: readonly TimeNote[];
  readonly actions: readonly TimeAction[];
}

/** The shortest axis, µs. */
const AXIS_MIN = 1000;

/** Returns whether a row shows a Pod's endpoint or the nodes' rules. */
export const isRouting = ({ lane }: Pick<Row, 'lane'>): boolean =>
  lane?.kind === 'endpoint' || lane?.kind === 'rules';

const lanesCitedBy = (notes: readonly TimeNote[]) =>
  notes.flatMap(({ anchor }) => anchor.lane ?? []);

/** Returns the close-up that is open. A phone starts with the overview, which the close-up would hide. */
function openCloseUp({ recording, explanation, choice, medium }: TimeInput): CloseUp | undefined {
  const closeUp =
    choice.closeUp ?? (medium === 'phone' || choice.lanes ? undefined : explanation.closeUp);
  return closeUp && closeUp !== 'closed' && touches(closeUp, recording) ? closeUp : undefined;
}

function closeUpPanel(input: TimeInput): Panel | undefined {
  const { recording, explanation, choice } = input;
  const closeUp = openCloseUp(input);
  const pod = recording.pods.find(({ uid }) => uid === closeUp?.pod);
  if (!closeUp || !pod) return undefined;
  const from = Math.max(closeUp.from, recording.from);
  const period = {
    from,
    until: Math.max(from + AXIS_MIN, Math.min(closeUp.until, recording.until)),
  };
  const notes = explanation.notes.filter(
    ({ anchor }) => anchor.pod === pod.uid && isWithin(period, anchor.at),
  );
  const cited = [...(choice.lanes ?? []), ...lanesCitedBy(notes)];
  const lanes = chooseLanes(
    allLanes(recording, pod, period, true),
    cited,
    lanesCitedBy(notes).length > 0,
  );
  const own = podRow(recording, [pod], true);
  const starts =
    notes.length > 0
      ? notes.flatMap(({ anchor }) => [anchor.at, anchor.span?.from ?? anchor.at])
      : own.stretches!.map((each) => each.from);
  return {
    ...period,
    isCloseUp: true,
    zero: starts.sort((a, b) => a - b).find((at) => isWithin(period, at)) ?? from,
    endsNow: false,
    rows: [...lanes.filter(isRouting), own, ...lanes.filter((row) => !isRouting(row))],
    notes,
    actions: [],
  };
}

function overviewLanes(input: TimeInput, isBrief: boolean): Row[] {
  const { recording, explanation, choice } = input;
  const pod = selectedPod(input);
  if (!pod) return [];
  const cited = [...(choice.lanes ?? []), ...explanation.lanes];
  const withRouting = choice.lanes?.some((lane) => isRouting({ lane })) ?? false;
  const lanes = chooseLanes(allLanes(recording, pod, recording, withRouting), cited, isBrief);
  if (!lanes.some(isConfig) || pod.deletedAt === undefined) return lanes;
  const changedAt = Math.max(
    pod.createdAt,
    ...recording.configs.map(({ values }) => values.at(-1)?.at ?? 0),
  );
  const replacement = recording.pods.find(
    ({ workload, createdAt }) => workload === pod.workload && createdAt > changedAt,
  );
  return replacement
    ? [
        ...lanes,
        ...chooseLanes(allLanes(recording, replacement, recording, false), cited).filter(isConfig),
      ]
    : lanes;
}

/** Returns the overview. A brief one has only the lanes that are cited. */
export function overviewPanel(
  input: TimeInput,
  closeUp: Panel | undefined,
  isBrief = !!closeUp?.notes.length,
): Panel {
  const { recording, explanation } = input;
  const notes = explanation.notes.filter((note) => !closeUp?.notes.includes(note));
  // A tall lane is not drawn twice, unless a note needs it here.
  const isRepeated = (row: Row) =>
    !row.probes &&
    closeUp?.rows.some(({ id }) => id === row.id) &&
    !lanesCitedBy(notes).some(({ kind }) => kind === row.lane?.kind);
  const lanes = overviewLanes(input, isBrief).filter((row) => !isRepeated(row));
  const pods = podRows(input).flatMap((row) => [
    row,
    ...lanes.filter((lane) => !row.curve && row.pods.includes(lane.pods[0]!)),
  ]);
  return {
    from: recording.from,
    until: Math.max(recording.until, recording.from + AXIS_MIN),
    isCloseUp: false,
    zero: recording.zero,
    endsNow: !recording.isStill,
    rows: [...upperRows(recording), ...pods, ...serviceRows(recording)],
    notes,
    actions: recording.actions,
  };
}

/** Returns the overview, the close-up, or both. */
export function panelsOf(input: TimeInput): Panel[] {
  const closeUp = closeUpPanel(input);
  if (!closeUp) return [overviewPanel(input, undefined)];
  return input.medium === 'laptop' ? [overviewPanel(input, closeUp), closeUp] : [closeUp];
}

/** Returns the index of the row that a note points at. The axis follows the last row. */
export function anchorRow(rows: readonly Row[], { pod, lane }: NoteAnchor): number {
  const hasPod = (row: Row) => row.pods.some(({ uid }) => uid === pod);
  const matches = [
    rows.findIndex(
      (row) => lane && isCited(row.lane, lane) && (row.pods.length === 0 || hasPod(row)),
    ),
    rows.findIndex((row) => !row.lane && hasPod(row)),
  ];
  return matches.find((index) => index >= 0) ?? rows.length;
}
