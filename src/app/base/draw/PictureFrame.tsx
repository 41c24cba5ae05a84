import type { ReactNode } from 'react';
import { use, useLayoutEffect, useMemo, useState } from 'react';
import { useAwaitedContent } from '../kit/drawn.ts';
import type { Size } from '../kit/geometry.ts';
import { pxProperties } from '../kit/pxProperties.ts';
import type { Fit, Layout } from './fitPicture.ts';
import { fitPicture } from './fitPicture.ts';
import { LeastType } from './LeastType.ts';
import { SharedScale, useSharedScale } from './sharedScale.ts';
import { useFit } from './useFit.ts';
import { PicturePlace } from './Place.ts';
import { useBox } from './useBox.ts';
import './pictureFrame.css';

/** A layout, and what the frame may do with it. */
export interface FramedLayout extends Layout {
  /**
   * Without it, the layout keeps its size and is centered. With `box`, it fills the box.
   * `content` is HTML whose size is known only once it is drawn: it fills the box, and shrinks until it fits.
   * A `list` is cut off instead.
   */
  readonly fills?: 'box' | 'content' | 'list' | undefined;
  /** It has labels below `smallestText`, which have room to grow to that size if they would be illegible. */
  readonly labelsGrow?: boolean;
}

interface Props<L extends FramedLayout> {
  /** Without one, the frame fills its positioned parent. With an infinite height, it takes what it needs.
   * If the picture overflows, the frame grows, and its parent should scroll. */
  readonly box?: Size | undefined;
  /** From the fullest to the most compact. */
  readonly layouts: readonly L[] | ((box: Size) => readonly L[]);
  /** Content that has shrunk is fitted again when this changes. */
  readonly about?: string;
  readonly className?: string;
  readonly children: ReactNode | ((fit: Fit<L>) => ReactNode);
}

const SHRINKING = 0.94;
/** Where it cannot scroll, content is cut off below this share of the legible size. */
const SHRUNK_MIN = 0.4;

function hasOverflow(root: Element): boolean {
  return [root, ...root.querySelectorAll('*')].some(
    (part) =>
      (part.scrollHeight > part.clientHeight + 2 || part.scrollWidth > part.clientWidth + 2) &&
      getComputedStyle(part).overflow.includes('auto'),
  );
}

/** Returns the layout for a box, with a scale that shrinks step by step while its content overflows. */
function useShrunk<L extends FramedLayout>(
  { box, layouts, about }: Props<L> & { box: Size },
  content: Element | null,
) {
  const all = typeof layouts === 'function' ? layouts(box) : layouts;
  const place = use(PicturePlace);
  const { layout, scale: first } = fitPicture({ ...place, box }, all);
  const tried = [box.width, box.height, first, about].join();
  const [shrunk, setShrunk] = useState({ tried, scale: first });
  const own = shrunk.tried === tried ? shrunk.scale : first;
  const scale = useSharedScale(own, layout.fills === 'content');
  const legible = place.leastText / layout.smallestText;
  const stop = scale > legible || place.scrolls ? legible : legible * SHRUNK_MIN;
  const next = layout.fills === 'content' ? Math.max(stop, scale * SHRINKING) : scale;
  useLayoutEffect(() => {
    if (!content || next >= scale) return undefined;
    const check = (): void => void (hasOverflow(content) && setShrunk({ tried, scale: next }));
    const observer = new MutationObserver(check);
    observer.observe(content, { childList: true, subtree: true });
    check();
    return () => observer.disconnect();
  }, [content, tried, scale, next]);
  return { ...layout, scaleMax: scale };
}

function Fitted<L extends FramedLayout>(props: Props<L> & { box: Size }) {
  const { box, className = '', children } = props;
  const [content, setContent] = useState<Element | null>(null);
  const layout = useShrunk(props, content);
  const fit = useFit(box, [layout]);
  const { scale, box: own, overflows } = fit;
  const place = use(PicturePlace);
  const inner = useMemo(
    () => ({
      ...place,
      box: { width: own.width, height: own.height },
      leastText: place.leastText / scale,
    }),
    [place, own.width, own.height, scale],
  );
  const leastType = layout.labelsGrow ? Math.min(inner.leastText, layout.smallestText) : 0;
  const isBounded = Number.isFinite(box.height);
  const width = layout.fills ? own.width : layout.width;
  // Content without a limit keeps its own height.
  const height = (layout.fills && isBounded ? own.height : layout.height) || undefined;
  return (
    <div
      className={`picture-frame ${className}`}
      data-overflows={overflows || undefined}
      style={{ width: box.width, minHeight: isBounded ? box.height : undefined }}
    >
      <div style={{ width: width * scale, height: height && height * scale }}>
        <div
          ref={useAwaitedContent(setContent)}
          className="picture-frame-content"
          data-fills={layout.fills}
          data-flows={!height || undefined}
          style={{ width, height, scale: `${scale}`, ...pxProperties({ 'least-type': leastType }) }}
        >
          <PicturePlace value={inner}>
            <LeastType value={leastType}>
              <SharedScale value={undefined}>
                {typeof children === 'function' ? children(fit) : children}
              </SharedScale>
            </LeastType>
          </PicturePlace>
        </div>
      </div>
    </div>
  );
}

/** Draws a picture in the first of its layouts that is legible in a box, scaled to fit. */
export function PictureFrame<L extends FramedLayout>({ box, ...props }: Props<L>) {
  const [measured, setParent] = useBox();
  const parent = useAwaitedContent(setParent);
  const shade = use(PicturePlace).dropsUnlit ? 'shades-more' : '';
  const size = box ?? measured;
  const frame = size.width > 0 && size.height > 0 && <Fitted {...props} box={size} />;
  return box ? (
    frame
  ) : (
    <div className={`picture-frame-parent overlay ${shade}`} ref={parent}>
      {frame}
    </div>
  );
}
