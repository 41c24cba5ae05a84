import { Globe } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import {
  boundsOf,
  type Rect,
  rectAround,
  rectAt,
  rectStyle,
  type Size,
} from '../../../base/kit/geometry.ts';
import { PictureFrame } from '../../../base/draw/PictureFrame.tsx';
import { pxProperties } from '../../../base/kit/pxProperties.ts';
import { BROWSER, type Places } from '../Places.ts';
import { useRequest } from '../request/requestStore.ts';
import { useRollouts } from '../rollout/rolloutStore.ts';
import type { Placed } from './layout/places.ts';
import type { Panel } from './useFrames.ts';
import { contentOf, MARGIN } from './layout/fillingLayout.ts';

/** The room around a callout for its shadow. */
const CALLOUT_MARGIN = 10;
/** The room above a workload for the bar of its rollout. */
const BAR_HEIGHT = 30;
/** The browser at the left of a drawing, and above it. */
const BROWSER_SIZE = { beside: 60, above: { width: 92, height: 26 } };
const SCALE_MAX = 2.4;

/** Returns the box of the browser, whose wire starts at a point. */
function browserBox({ x, y }: Rect, isAbove: boolean): Rect {
  const { beside, above } = BROWSER_SIZE;
  return isAbove
    ? rectAround([x, y - above.height / 2], above.width, above.height)
    : rectAround([x - beside / 2, y], beside);
}

interface Props {
  readonly frames: readonly Placed[];
  readonly places: Places;
  readonly callouts: readonly Rect[];
  readonly panel: Panel;
  readonly children: ReactNode;
}

/** Enlarges a drawing with its callouts until it fills a slide's panel. If `default` is its only Namespace, the frame is left out. */
export function StillView({ frames, places, callouts, panel, children }: Props) {
  const { t } = useTranslation('diagram');
  const above = useRollouts((s) => (s.all.length > 0 ? BAR_HEIGHT : 0));
  const hasBrowser =
    useRequest((s) => s.journey?.client === '') || frames.some(({ sheet }) => sheet.door);
  const first = frames[0]?.sheet;
  if (!first) return null;
  const isFramed = frames.length > 1 || first.ns.name !== 'default' || first.things.length === 1;
  const content = boundsOf([
    boundsOf(
      frames.flatMap((frame) => contentOf(frame, isFramed, above)),
      MARGIN.x,
      MARGIN.y,
    ),
    ...callouts.map((box) => boundsOf([box], CALLOUT_MARGIN)),
  ]);
  const right = Math.min(places.width, content.x + content.w);
  const browser = browserBox(places.box(BROWSER)!, panel.stacked);
  const { x, y, w, h } = boundsOf([
    isFramed ? rectAt(0, 0, right, places.height) : content,
    ...callouts,
    ...(hasBrowser ? [browser] : []),
  ]);
  const size: Size = {
    width: Math.max(w, panel.width / SCALE_MAX),
    height: Math.max(h, panel.height / SCALE_MAX),
  };
  const translate = `${(size.width - w) / 2 - x}px ${(size.height - h) / 2 - y}px`;
  return (
    <PictureFrame box={panel} layouts={[{ ...size, smallestText: 13 }]}>
      <div
        className={isFramed ? undefined : 'dg-frameless'}
        style={{ translate, ...pxProperties({ 'frame-width': right - first.left }) }}
      >
        {hasBrowser && (
          <p className="dg-browser" data-id="diagram/browser" style={rectStyle(browser)}>
            <Globe size={panel.stacked ? 16 : 24} strokeWidth={1.75} aria-hidden />
            {t('browser')}
          </p>
        )}
        {children}
      </div>
    </PictureFrame>
  );
}
