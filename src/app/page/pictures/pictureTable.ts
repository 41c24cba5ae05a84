import type { Picture, PictureEntry, WrittenFields } from '../../base/picture/PictureEntry.ts';
import type { ViewFields } from '../../base/picture/ViewProps.ts';
import type { Variables } from '../../../course/lessons/variables.ts';
import { filledPicture } from '../../base/picture/filledPicture.ts';
import type { Screen } from '../../base/screen/Screen.ts';
import { oneSpelling } from '../../base/picture/oneSpelling.ts';
import type {
  DeclaredPictures,
  PictureName,
  PictureTraits,
} from '../../base/picture/PictureTraits.ts';

const TRAITS = import.meta.glob<DeclaredPictures>('../../views/**/traits.ts', {
  import: 'traits',
  eager: true,
});
const DEFINITIONS = import.meta.glob<{ readonly entry: AnyEntry }>('../../views/**/definition.ts');

const PICTURES = new Map(
  Object.entries(TRAITS).flatMap(([path, declared]) =>
    Object.entries(declared).map(([name, traits]) => [
      name,
      { traits, load: DEFINITIONS[path.replace('traits.ts', 'definition.ts')]! },
    ]),
  ),
);

/** Returns the name of a picture: `view:objects`, `show:image` or `scene:write`. */
export function pictureName(written: WrittenFields): PictureName {
  const picture = oneSpelling(written) as Picture;
  if ('scene' in picture) return `scene:${picture.scene}`;
  const { view, show } = picture;
  return show && show !== 'workers' ? `show:${show}` : `view:${view}`;
}

/** Returns the traits of a picture, without loading its code. */
export function traitsOf(picture: WrittenFields): PictureTraits {
  const { traits } = PICTURES.get(pictureName(picture))!;
  return { ...traits, ...traits.given?.(picture as ViewFields) };
}

/** Returns how two runs of a picture are best placed in a wide room. */
export function directionOf(picture: Picture, isPairOnSlide: boolean) {
  const { pair = 'columns' } = traitsOf(picture);
  return pair === 'bands' && !isPairOnSlide ? 'rows' : pair;
}

type AnyEntry = PictureEntry<unknown, Picture, unknown>;

const entries = new Map<string, AnyEntry>();

/** Returns the definition of a picture, if it has been loaded. */
export function loadedEntry(picture: Picture): AnyEntry | undefined {
  return entries.get(pictureName(picture));
}

/** Loads the definition of a picture. */
export async function loadEntry(picture: Picture): Promise<AnyEntry> {
  const name = pictureName(picture);
  const { entry } = await PICTURES.get(name)!.load();
  entries.set(name, entry);
  return entry;
}

/** Returns the screen on which the live page shows a picture. */
export async function screenOfPicture(
  picture: Picture,
  vars: Variables = {},
): Promise<Partial<Screen>> {
  return (await loadEntry(picture)).open(filledPicture(picture, vars));
}
