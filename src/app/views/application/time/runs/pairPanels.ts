// What the overviews of two runs contain. Together they have the room of one, so each says less.
import type { Detail } from '../picture/rows/briefPanel.ts';
import { briefPanel } from '../picture/rows/briefPanel.ts';
import type { Panel } from '../picture/rows/panels.ts';
import type { Row } from '../picture/rows/Row.ts';
import type { TimeInput } from '../picture/TimePictureProps.ts';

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
  const own = inputs.map((input, run) => input && briefPanel(input, detail, inputs[1 - run]));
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
