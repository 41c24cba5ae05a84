import { type PropsWithChildren, use, useMemo } from 'react';
import { PicturePlace } from './Place.ts';
import { useIsSaving } from '../kit/picture/saving.ts';

/** A part of the page that can be saved as a picture. Meanwhile, its place has no controls. */
export function Saveable({ children }: PropsWithChildren) {
  const outer = use(PicturePlace);
  const isSaving = useIsSaving();
  const place = useMemo(
    () => (isSaving ? { ...outer, hasControls: false } : outer),
    [outer, isSaving],
  );
  return <PicturePlace value={place}>{children}</PicturePlace>;
}
