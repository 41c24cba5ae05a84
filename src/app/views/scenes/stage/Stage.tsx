import type { ReactNode } from 'react';
import type { Size } from '../../../base/kit/geometry.ts';
import { type FramedLayout, PictureFrame } from '../../../base/draw/PictureFrame.tsx';
import { RowTable } from '../../../base/draw/RowTable.tsx';
import './stage.css';

/** The space of a picture in its own units. */
export interface StageBox extends Size {
  /** The picture uses its arrangement for narrow boxes. */
  readonly upright: boolean;
}

/** The least space that each arrangement needs. */
const USUAL = {
  wide: { width: 1000, height: 410, smallestText: 21, fills: 'box', labelsGrow: true },
  upright: { width: 540, height: 430, smallestText: 21, fills: 'box', labelsGrow: true },
} as const;

/** Narrower boxes never have the wide arrangement, px. */
const WIDE_FROM = 600;

interface Props {
  readonly layouts?: Readonly<Record<keyof typeof USUAL, FramedLayout>>;
  /** A lower version of the upright arrangement, for a box in which that would be illegible. */
  readonly low?: FramedLayout | undefined;
  readonly label: string;
  /** The table for screen readers: its head, then its rows. */
  readonly facts: readonly (readonly string[])[];
  readonly children: (box: StageBox, isLow: boolean) => ReactNode;
}

/** Scales a scene's picture to fill its box, and gives screen readers a table in its place. */
export function Stage({
  label,
  facts: [head = [], ...rows],
  layouts = USUAL,
  low,
  children,
}: Props) {
  const all = [
    { ...layouts.wide, upright: false, isLow: false },
    { ...layouts.upright, upright: true, isLow: false },
    ...(low ? [{ ...low, upright: true, isLow: true }] : []),
  ];
  const layoutsIn = ({ width, height }: Size) =>
    all.slice(width < Math.max(WIDE_FROM, height) ? 1 : 0);
  return (
    <fieldset className="scene-stage overlay" aria-label={label}>
      <PictureFrame layouts={layoutsIn}>
        {({ box, layout: { upright, isLow } }) => (
          <div className="stage-picture overlay" aria-hidden="true">
            {children({ ...box, upright }, isLow)}
          </div>
        )}
      </PictureFrame>
      <div className="sr">
        <RowTable data-id="scene/facts" columns={head} rows={rows} />
      </div>
    </fieldset>
  );
}
