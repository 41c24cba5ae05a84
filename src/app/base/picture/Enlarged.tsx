import type { ReactNode } from 'react';
import { useLayoutEffect, useRef, useState } from 'react';
import type { Size } from '../kit/geometry.ts';
import { Scaled } from '../kit/Scaled.tsx';
import { NARROW_BELOW } from '../graph/grid.ts';

/** The narrowest layouts that are tried, for a wide and an upright box, px. */
const LEAST_WIDTH = { wide: 720, upright: 366 };
const ZOOM_MIN = 0.7;
const SHRINKING = 0.94;

function overflows(root: Element): boolean {
  return [root, ...root.querySelectorAll('*')].some(
    (part) =>
      (part.scrollHeight > part.clientHeight + 2 || part.scrollWidth > part.clientWidth + 2) &&
      getComputedStyle(part).overflow.includes('auto'),
  );
}

interface Props {
  readonly box: Size;
  /** The width from which the content has its wide layout, px. */
  readonly wideFrom?: number;
  /** The content is a long list, which is cut off instead of shrunk. */
  readonly isList?: boolean;
  readonly children: ReactNode | ((room: Size) => ReactNode);
}

/** Shows a panel of the page as large as it fits without scrolling. */
export function Enlarged({ box, wideFrom = LEAST_WIDTH.wide, isList, children }: Props) {
  const root = useRef<HTMLDivElement>(null);
  const [steps, setSteps] = useState(0);
  const most =
    box.width / (box.width < Math.min(wideFrom, NARROW_BELOW) ? LEAST_WIDTH.upright : wideFrom);
  const zoom = most * SHRINKING ** steps;
  const mayShrink = !isList && zoom > ZOOM_MIN;
  useLayoutEffect(() => {
    if (!mayShrink) return undefined;
    const element = root.current!;
    const check = (): void => void (overflows(element) && setSteps(steps + 1));
    const observer = new MutationObserver(check);
    observer.observe(element, { childList: true, subtree: true });
    check();
    return () => observer.disconnect();
  }, [steps, mayShrink]);
  const room = { width: Math.round(box.width / zoom), height: Math.round(box.height / zoom) };
  return (
    <Scaled size={room} box={box}>
      <div className="slide-enlarged" ref={root}>
        {typeof children === 'function' ? children(room) : children}
      </div>
    </Scaled>
  );
}
