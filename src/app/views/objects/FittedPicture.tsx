import type { ReactNode } from 'react';
import { useLayoutEffect, useState } from 'react';
import { useSize } from '../../base/kit/useSize.ts';
import './objects.css';

/** The sizes of type that are tried, px. */
const TYPE = { least: 8, most: 28 };

/** Gives a picture whose measures are in em the largest type at which it fits its box. */
export function FittedPicture({ children }: { children: ReactNode }) {
  const [box, setBox] = useState<HTMLElement | null>(null);
  useSize(box);
  useLayoutEffect(() => {
    fit(box);
  });
  return (
    <div className="objects-box" ref={setBox}>
      {children}
    </div>
  );
}

function fit(box: HTMLElement | null): void {
  if (!box) return;
  let { least, most } = TYPE;
  while (least < most) {
    const size = Math.ceil((least + most) / 2);
    box.style.fontSize = `${size}px`;
    if (box.scrollWidth <= box.clientWidth && box.scrollHeight <= box.clientHeight) least = size;
    else most = size - 1;
  }
  box.style.fontSize = `${least}px`;
}
