import type { SubviewName } from '../../../protocol/subviews.ts';
import type { DeclaredPictures, PictureTraits } from '../../base/picture/PictureTraits.ts';

const TRAITS = import.meta.glob<DeclaredPictures>('./*/traits.ts', {
  import: 'traits',
  eager: true,
});

/** Returns the traits of a subview. Any other value of `show` has none. */
export function subviewTraits(show: string | undefined): Partial<PictureTraits> {
  return TRAITS[`./${show}/traits.ts`]?.[`show:${show as SubviewName}`] ?? {};
}
