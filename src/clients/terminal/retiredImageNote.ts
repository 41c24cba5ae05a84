import { retiredImage } from '../../engine/api/helpers/retiredImage.ts';

/** Returns a note if an image, given by its full name, can be pulled only here; otherwise ''. */
export function retiredImageNote(fullName: string): string {
  const retired = retiredImage(fullName);
  if (!retired) return '';
  const { kind, image, replacement } = retired;
  return kind === 'oldFormat'
    ? `note: a real pull of ${image} would fail, because containerd 2.1 and current Docker reject its old format (schema 1). Use a newer image\n`
    : `note: a real pull of ${image} would fail, because this tag was removed from Docker Hub. Use ${replacement} instead\n`;
}
