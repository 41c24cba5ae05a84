// What the overviews of two runs contain. Together they have the room of one, so each says less.
import type { TimePod } from '../../../../../protocol/overTime.ts';
import type { TimeExplanation, TimeNote } from '../../../../../protocol/timeNotes.ts';
import { rowTitle } from '../picture/events.ts';
import type { Panel } from '../picture/rows/panels.ts';
import { overviewPanel } from '../picture/rows/panels.ts';
import { revisionOf } from '../picture/rows/podRows.ts';
import type { Row } from '../picture/rows/Row.ts';
import { isPodLane } from '../picture/rows/Row.ts';
import { isWithin } from '../picture/rows/spans.ts';
import type { TimeInput } from '../picture/TimePictureProps.ts';
import { say } from '../picture/words.ts';

/** How much each run shows. */
export interface Detail {
  readonly notes: number;
  /** All lanes that matter, those that any note cites, or those that the shown notes cite. */
  readonly lanes: 'all' | 'cited' | 'shown';
  /** Folds the Pods without notes, or all Pods, into counts. A Pod with lanes keeps its row. */
  readonly folds?: 'others' | 'all';
  /** The most rows of Pods, if not all fit. Each revision keeps one even so. */
  readonly pods?: number;
  /** A fixed type size, px. The rows are then as close as they can be. */
  readonly type?: number;
}

/** Returns a run's main note, then the notable ones that the other run lacks and that need no close-up. */
function tellingNotes(own: TimeExplanation, other: TimeExplanation | undefined): TimeNote[] {
  const { notes, ranking, closeUp } = own;
  return ranking
    .flatMap((kind) => notes.find((note) => note.kind === kind) ?? [])
    .filter(
      ({ kind, anchor, tone }, rank) =>
        rank === 0 ||
        (tone !== 'neutral' &&
          !other?.ranking.includes(kind) &&
          !(closeUp && isWithin(closeUp, anchor.at))),
    );
}

/** Keeps the Pods that say the most: those with notes or lanes, then those that failed or were deleted. */
function withTellingPods({ rows, notes, zero }: Panel, most = Infinity): readonly Row[] {
  const signs: ((pod: TimePod) => boolean)[] = [
    (pod) => notes.some(({ anchor }) => anchor.pod === pod.uid),
    (pod) => rows.some(({ lane, pods }) => lane && pods.includes(pod)),
    (pod) => pod.requests.failed > 0,
    (pod) => pod.deletedAt !== undefined,
  ];
  const own = rows.filter(({ lane, pods }) => !lane && pods.length > 0);
  const ranked = new Set([
    ...signs.flatMap((sign) => own.filter(({ pods }) => pods.some(sign))),
    ...own.toReversed(),
  ]);
  // Without the Pods that took over, a rollout or a replacement would look like an outage.
  const groups = [...ranked].map(
    ({ pods }) => `${revisionOf(pods[0]!)} ${pods.some(({ createdAt }) => createdAt > zero)}`,
  );
  const spare = [...ranked].filter((_, index) => groups.indexOf(groups[index]!) < index);
  const room = Math.max(0, most - new Set(groups).size);
  const dropped = new Set(spare.slice(room).flatMap(({ pods }) => pods));
  return rows.filter(({ pods }) => !pods.some((pod) => dropped.has(pod)));
}

/** A phone draws a row's last name, and has room only for "old" or "new". */
function namedByAge(row: Row): Row {
  const { role = '', curve } = row;
  const isAge = !curve && [say('role.old'), say('role.new')].includes(role);
  return isAge ? { ...row, names: [rowTitle(row), role], role: '' } : row;
}

function panelOf(input: TimeInput, other: TimeInput | undefined, detail: Detail): Panel {
  const kept = tellingNotes(input.explanation, other?.explanation).slice(0, detail.notes);
  const notes = input.explanation.notes.filter((note) => kept.includes(note));
  const shown = notes.flatMap(({ anchor }) => anchor.lane ?? []);
  // A lane that explains one run shows what is different in the other.
  const cited = [...input.explanation.lanes, ...(other?.explanation.lanes ?? [])];
  const explanation = {
    ...input.explanation,
    notes,
    lanes: detail.lanes === 'shown' ? shown : cited,
  };
  const isBrief = detail.lanes !== 'all';
  const whole = overviewPanel({ ...input, explanation }, undefined, isBrief);
  const unfolded = [
    ...whole.rows.filter(isPodLane).map(({ pods }) => pods[0]!.uid),
    ...(detail.folds === 'all' ? [] : notes.flatMap(({ anchor }) => anchor.pod ?? [])),
  ];
  const panel = detail.folds
    ? overviewPanel({ ...input, explanation, unfolded }, undefined, isBrief)
    : whole;
  const rows = withTellingPods(panel, detail.pods);
  return { ...panel, rows: input.medium === 'phone' ? rows.map(namedByAge) : rows };
}

const hasFoldedPods = ({ rows }: Panel): boolean => rows.some(({ curve, lane }) => curve && !lane);

const largest = (values: readonly number[]): number =>
  values.reduce((most, value) => Math.max(most, value), 0);

/** Gives a row the scale of all rows of its kind, so that a lower curve means a lower value. */
function withSharedScale(row: Row, all: readonly Row[]): Row {
  if (row.responses)
    return { ...row, slowest: largest(all.flatMap(({ responses }) => responses?.took ?? [])) };
  if (!row.curve) return row;
  const values = all.flatMap(({ lane, curve }) =>
    curve && curve.look === row.curve?.look && lane?.kind === row.lane?.kind
      ? [...curve.values, ...(curve.look === 'count' ? (curve.wanted ?? []) : [])]
      : [],
  );
  return { ...row, curve: { ...row.curve, top: largest(values) } };
}

/** Returns the overview of each run. A run that has nothing to draw yet gets one without rows. */
export function pairPanels(inputs: readonly (TimeInput | undefined)[], detail: Detail): Panel[] {
  const own = inputs.map((input, run) => input && panelOf(input, inputs[1 - run], detail));
  const drawn = own.filter((panel) => panel !== undefined);
  // Bars are hard to compare with counts.
  if (!detail.folds && new Set(drawn.map(hasFoldedPods)).size > 1)
    return pairPanels(inputs, { ...detail, folds: 'others' });
  const rows = drawn.flatMap((panel) => panel.rows);
  const lead = Math.min(...drawn.map(({ zero, from }) => zero - from));
  const length = Math.max(...drawn.map(({ zero, until }) => until - zero));
  return own
    .map((panel) => panel ?? { ...drawn[0]!, rows: [], notes: [] })
    .map((panel) => ({
      ...panel,
      from: panel.zero - lead,
      until: panel.zero + length,
      endsNow: false,
      rows: panel.rows.map((row) => withSharedScale(row, rows)),
    }));
}
