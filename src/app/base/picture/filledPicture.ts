import type { Variables } from '../../../course/lessons/variables.ts';
import { fill } from '../../../course/lessons/variables.ts';
import type { Picture } from './PictureEntry.ts';
import { oneSpelling } from './oneSpelling.ts';

/** Returns a picture in one spelling, with its variables filled in. */
export function filledPicture<Fields extends Picture>(written: Fields, vars: Variables): Fields {
  const picture: Picture = oneSpelling(written);
  const filled = (text: string | undefined) => text && fill(text, vars);
  if ('scene' in picture) return { ...written, select: filled(picture.select) };
  const { light, select, subject, namespace } = picture;
  return {
    ...(picture as Fields),
    light: light.map(filled),
    select: filled(select),
    focus: picture.whole ? undefined : picture.focus?.map(filled),
    subject: filled(subject),
    namespace: filled(namespace),
  };
}
