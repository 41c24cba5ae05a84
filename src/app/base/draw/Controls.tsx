import { Activity, type ReactNode, use, useState } from 'react';
import { PicturePlace } from './Place.ts';

interface Props {
  readonly children: ReactNode;
  /** Is shown in their place, such as a menu's choice as plain text. */
  readonly instead?: ReactNode;
}

/** Shows its children only in a place that has controls. They keep their state while a picture is saved. */
export function Controls({ children, instead }: Props) {
  const { hasControls } = use(PicturePlace);
  const [wereShown, setShown] = useState(hasControls);
  if (hasControls && !wereShown) setShown(true);
  return (
    <>
      {wereShown && <Activity mode={hasControls ? 'visible' : 'hidden'}>{children}</Activity>}
      {!hasControls && instead}
    </>
  );
}
