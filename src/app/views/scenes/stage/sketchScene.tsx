import { type ComponentType, use, useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { PicturePlace } from '../../../base/draw/Place.ts';
import { type Rect, rectAt } from '../../../base/kit/geometry.ts';
import type { Translate, TextNamespace } from '../../../base/kit/translate.ts';
import { computedKey } from '../../../base/kit/translate.ts';
import type { SceneProps } from '../../../base/picture/SceneFacts.ts';
import type { SketchBeat } from './SketchBeat.ts';
import { Stage } from './Stage.tsx';

/** What the picture of a sketch gets. */
export interface SketchProps<Facts, B> {
  readonly facts: Facts;
  readonly beat: B;
  /** The picture is 600 units wide, for a narrow box. */
  readonly upright: boolean;
  /** The upright picture has its `lowEdges`, and leaves out what its beat is not about. */
  readonly isLow?: boolean;
}

interface Sketch<Kind extends TextNamespace, Facts, B> {
  /** Also the namespace of its texts. */
  readonly kind: Kind;
  readonly beatsOf: (facts: Facts) => readonly B[];
  readonly Picture: ComponentType<SketchProps<Facts, B>>;
  /** The lower edge of the upright picture. */
  readonly bottom: (facts: Facts) => number;
  /** The edges that move in a lower upright picture, if the sketch has one. */
  readonly lowEdges?: { readonly top?: number; readonly bottom?: number };
  /** Returns the table for screen readers: its head, then its rows. */
  readonly table: (beat: B, t: Translate<Kind>, facts: Facts) => readonly (readonly string[])[];
}

/** The upper edge of both arrangements, and the box of the wide one. */
const TOP = 110;
const WIDE = rectAt(40, TOP, 1200, 526);
/** The pictures have room for their small labels up to this size. */
const LABELS = { smallestText: 22.2, labelsGrow: true };

const layoutOf = ({ w, h }: Rect) => ({ width: w, height: h, ...LABELS });

/** Returns the drawing of a scene whose beats are SVG pictures of a fixed size, scaled to their box. */
export function sketchScene<Kind extends TextNamespace, Facts, B extends SketchBeat>(
  sketch: Sketch<Kind, Facts, B>,
) {
  const { kind, beatsOf, Picture, bottom, lowEdges, table } = sketch;
  const { top: lowTop = TOP, bottom: lowBottom = Infinity } = lowEdges ?? {};
  const namespace: string = kind;
  return function SketchScene({ facts, beat }: SceneProps<Facts>) {
    const { t } = useTranslation([kind, 'sketch']);
    const shown = useMemo(() => beatsOf(facts), [facts])[beat]!;
    const label = t(computedKey(`${namespace}:label`));
    const boxes = { wide: WIDE, upright: rectAt(0, TOP, 600, bottom(facts) - TOP) };
    const layouts = { wide: layoutOf(boxes.wide), upright: layoutOf(boxes.upright) };
    const { dropsUnlit } = use(PicturePlace);
    const lowHeight = Math.min(lowBottom, bottom(facts)) - lowTop;
    const low = dropsUnlit && lowEdges ? rectAt(0, lowTop, 600, lowHeight) : undefined;
    return (
      <Stage {...{ label, layouts }} low={low && layoutOf(low)} facts={table(shown, t, facts)}>
        {({ upright }, isLow) => {
          const { x, y, w, h } = isLow ? low! : boxes[upright ? 'upright' : 'wide'];
          return (
            <svg key={beat} className="sketch" width={w} height={h} viewBox={`${x} ${y} ${w} ${h}`}>
              <Picture facts={facts} beat={shown} upright={upright} isLow={isLow} />
            </svg>
          );
        }}
      </Stage>
    );
  };
}
