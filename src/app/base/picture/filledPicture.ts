import type { Variables } from '../../../lessons/variables.ts';
import { fill } from '../../../lessons/variables.ts';
import type { Picture } from './PictureEntry.ts';

/** Returns a picture with its variables filled in. Where releases have had two spellings, it has only one. */
export function filledPicture<Fields extends Picture>(written: Fields, vars: Variables): Fields {
  const picture: Picture = written;
  const filled = (text: string | undefined) => text && fill(text, vars);
  if ('scene' in picture) return { ...written, select: filled(picture.select) };
  const { view, light, select, subject, stop, show } = picture;
  const inside = picture.inside ?? (show === 'pod' ? subject : undefined);
  const isOfApplication = inside || stop || (show && show !== 'workers');
  return {
    ...written,
    view: view === 'cluster' && isOfApplication ? 'application' : view,
    light: light.map(filled),
    select: filled(select),
    focus: picture.whole ? undefined : picture.focus?.map(filled),
    subject: filled(subject),
    inside: filled(inside),
    namespace: filled(picture.namespace ?? (show === 'matrix' ? subject : undefined)),
  };
}
