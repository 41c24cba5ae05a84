// Fits the type size and the spacing to the room, before anything is drawn.
import { clamp } from '../../../../../base/kit/geometry.ts';
import { textWidth } from '../../../../../base/kit/textWidth.ts';
import type { Panel } from '../rows/panels.ts';
import type { Row } from '../rows/Row.ts';
import { isPodLane } from '../rows/Row.ts';
import type { TimeInput } from '../TimePictureProps.ts';
import { nameWidth } from './drawRow.ts';
import type { Measures } from './Plot.ts';

/** The smallest type, px. */
const TYPE_MIN = { phone: 12, laptop: 14, slide: 20 };
/** The height of a note's lead in the list below the picture, as a multiple of the type size. */
const LEAD_HEIGHT = 2;

function rowHeight(row: Row, ease: number): number {
  if (row.curve?.look === 'usage') return 4.6 + 3.2 * ease;
  if (row.curve || row.responses) return 3.5 + 2.6 * ease;
  if (isPodLane(row)) return 1.8 + 0.9 * ease;
  return 1.75 + 1.55 * ease + (row.ribbon?.length ? 0.65 : 0) + (row.heading ? 1.5 : 0);
}

/** Estimates the height of a panel, as a multiple of the type size. */
export function estimateHeight(
  { rows, notes, isCloseUp }: Panel,
  { medium, ease }: Pick<Measures, 'medium' | 'ease'>,
): number {
  const note = medium === 'phone' ? 1.8 : 2.6 + ease * 0.6;
  return rows.reduce(
    (sum, row) => sum + rowHeight(row, ease),
    (isCloseUp ? 4.8 : 3.8) + ease + notes.length * note,
  );
}

/** Returns the measures that all panels of a picture share. */
export function measure(
  panels: readonly Panel[],
  { size, medium, isLow }: Pick<TimeInput, 'size' | 'medium' | 'isLow'>,
  typeMin = TYPE_MIN[medium],
): Measures {
  const width = Math.floor(size.width);
  const isPhone = medium === 'phone';
  const heightAt = (ease: number) =>
    panels.reduce((sum, panel) => sum + estimateHeight(panel, { medium, ease }), 0);
  const listed = isLow ? panels.flatMap(({ notes }) => notes).length * LEAD_HEIGHT : 0;
  const type = Math.floor(
    clamp(
      size.height / (heightAt(0.7) + listed),
      typeMin,
      isPhone ? Math.min(13, width / 29) : width / (medium === 'slide' ? 52 : 59),
    ),
  );
  const ease =
    Math.floor(
      clamp(
        (size.height / type - listed - heightAt(0)) / (heightAt(1) - heightAt(0)),
        isPhone && !isLow ? 0.3 : 0,
        isPhone ? 0.5 : 1.4,
      ) * 10,
    ) / 10;
  const margin = isPhone ? 16 : 28;
  const rows = panels.flatMap((panel) => panel.rows);
  const names = Math.max(type * 4, ...rows.map((row) => nameWidth(row, type)));
  const levels = isPhone ? [] : rows.flatMap(({ curve }) => curve?.levels ?? []);
  const left = Math.ceil(
    margin +
      Math.min(names + type * 1.3, isPhone ? Math.max(type * 6.7, width * 0.2) : width * 0.22),
  );
  const right = Math.floor(
    width - margin - Math.max(0, ...levels.map(({ label }) => textWidth(label, type) + 4)),
  );
  return { medium, width, margin, left, right: Math.max(right, left + 1), type, ease };
}
