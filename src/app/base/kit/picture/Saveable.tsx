import { type PropsWithChildren, use, useMemo } from 'react';
import { create } from 'zustand';
import { PicturePlace } from '../../draw/Place.ts';

const useIsSaving = create(() => false);

/** Takes the controls from every `Saveable`, or gives them back. */
export function setSaving(isSaving: boolean): void {
  useIsSaving.setState(isSaving, true);
}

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
