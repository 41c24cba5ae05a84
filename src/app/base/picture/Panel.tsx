import type { ReactNode } from 'react';
import type { Size } from '../kit/geometry.ts';
import { Enlarged } from './Enlarged.tsx';
import type { DrawingProps } from './PictureEntry.ts';

/** These make the page's smallest type 14 and 20 px. */
const ZOOM = { page: 14 / 12, slide: 20 / 12 };

interface Props extends Pick<DrawingProps<unknown>, 'box' | 'size'> {
  readonly children: (room: Size) => ReactNode;
}

/** Shows a panel of the page without its buttons, in legible type. It shrinks only if it does not fit. */
export function Panel({ box, size, children }: Props) {
  if (size === 'phone') return <div className="slide-lab run-panel">{children(box)}</div>;
  return (
    <div className="slide-lab" key={`${box.width} ${box.height}`}>
      <Enlarged box={box} wideFrom={box.width / ZOOM[size]}>
        {children}
      </Enlarged>
    </div>
  );
}
