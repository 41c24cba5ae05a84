import type { ComponentProps, ReactNode } from 'react';
import type { Rect, Size } from '../../../base/kit/geometry.ts';
import { LazyMenu } from '../../../base/kit/LazyMenu.tsx';
import type { MenuEntry } from '../../../base/kit/LazyMenu.tsx';
import { PLANS } from './plans.ts';
import { Controls } from '../../../base/draw/Controls.tsx';

const percent = (part: number, whole: number): string => `${((100 * part) / whole).toFixed(2)}%`;

interface Props {
  readonly box: Rect;
  /** The picture's size in its own units. */
  readonly within?: Size | undefined;
  readonly children: ReactNode;
}

/** Lays a control over a part of a picture. */
export function Over({ box, within: { width, height } = PLANS.large, children }: Props) {
  const style = {
    left: percent(box.x, width),
    top: percent(box.y, height),
    width: percent(box.w, width),
    height: percent(box.h, height),
  };
  return (
    <div className="path-over" style={style}>
      {children}
    </div>
  );
}

type SpotProps<Element> = Omit<Props, 'children'> & Element & { readonly label: string };

/** A button over a part of the picture. */
export function Spot({ box, within, label, ...button }: SpotProps<ComponentProps<'button'>>) {
  return (
    <Over {...{ box, within }}>
      <Controls>
        <button type="button" className="path-spot" aria-label={label} title={label} {...button} />
      </Controls>
    </Over>
  );
}

/** A menu over a part of the picture. */
export function SpotMenu({
  id,
  label,
  entries,
  ...over
}: SpotProps<{ id: string; entries: () => readonly MenuEntry[] }>) {
  return (
    <Over {...over}>
      <Controls>
        <LazyMenu name={label} dataId={`path/${id}`} className="path-spot" entries={entries}>
          {null}
        </LazyMenu>
      </Controls>
    </Over>
  );
}
