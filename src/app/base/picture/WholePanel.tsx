import type { ComponentProps, ReactNode } from 'react';
import { useState } from 'react';
import { PictureFrame } from '../draw/PictureFrame.tsx';
import type { Size } from '../kit/geometry.ts';
import { panelLayouts } from './panelLayouts.ts';
import { Pinned } from './Pinned.tsx';

interface Props {
  readonly box: Size;
  /** The width from which the panel has its wide layout, px. */
  readonly wideFrom: number;
  /** It is a long list, which is cut off instead of shrunk. */
  readonly isList?: boolean;
  /** The state that it shows in place of the user's. */
  readonly pins?: ComponentProps<typeof Pinned>['pins'];
  readonly children: ReactNode;
}

/** Shows a whole panel of the page. Its buttons are turned off, because they would change the cluster. */
export function WholePanel({ box, wideFrom, isList, pins = [], children }: Props) {
  const [pinned] = useState(pins);
  return (
    <div key={box.width} className="slide-lab flex-column" inert>
      <PictureFrame box={box} layouts={panelLayouts(wideFrom, isList ? 'list' : 'content')}>
        <Pinned pins={pinned}>{children}</Pinned>
      </PictureFrame>
    </div>
  );
}
