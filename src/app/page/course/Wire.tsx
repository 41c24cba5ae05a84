import { useLayoutEffect, useRef } from 'react';

/** How far above a phase's disc the wire turns, and the radius of its corners. */
const RISE = 21;
const RADIUS = 10;

function route(page: HTMLElement): string {
  const from = page.querySelector('.course-main-button')?.getBoundingClientRect();
  const to = page.querySelector('[data-state="next"] .course-disc')?.getBoundingClientRect();
  const box = page.getBoundingClientRect();
  if (!from || !to) return '';
  const middle = ({ left, width }: DOMRect): number => left + width / 2 - box.left;
  const [startX, endX] = [middle(from), middle(to)];
  const [startY, endY] = [from.bottom - box.top, to.top - box.top];
  const radius = Math.min(RADIUS, Math.abs(endX - startX) / 2);
  const turn = Math.sign(endX - startX) * radius;
  return [
    `M${startX} ${startY}V${endY - RISE - radius}q0 ${radius} ${turn} ${radius}`,
    `H${endX - turn}q${turn} 0 ${turn} ${radius}V${endY}`,
  ].join('');
}

/** The line from the filled button to the phase that it opens. Both are within its parent. */
export function Wire() {
  const path = useRef<SVGPathElement>(null);
  useLayoutEffect(() => {
    const page = path.current!.ownerSVGElement!.parentElement!;
    const observer = new ResizeObserver(() => path.current?.setAttribute('d', route(page)));
    for (const part of [page, ...page.querySelectorAll('section, .course-hero > div')])
      observer.observe(part);
    return () => observer.disconnect();
  });
  return (
    <svg className="course-wire" width={1} height={1} aria-hidden>
      <path ref={path} />
    </svg>
  );
}
