import { type PropsWithChildren, useMemo } from 'react';
import { PicturePlace, PLACES } from '../../base/draw/Place.ts';
import { useIsOpen } from '../../base/item/itemStore.ts';
import { useProject } from '../../base/stores/lessonStore.ts';

/** Tells the frame's pictures what a lesson leaves them, also in Present and in an embed. */
export function FramePlace({ children }: PropsWithChildren) {
  const isCrowded = useIsOpen('lesson');
  const savesHeight = useProject() !== '';
  const place = useMemo(
    () => ({ ...PLACES.page, isCrowded, savesHeight }),
    [isCrowded, savesHeight],
  );
  return <PicturePlace value={place}>{children}</PicturePlace>;
}
