import { calloutsInPicture } from '../evidence/SlideEvidence.ts';
import type { MomentSlide } from '../Recording.ts';

type Pictured = Pick<MomentSlide, 'thumbnail' | 'bareThumbnail' | 'evidence'>;

/** Returns the stored image that is closest to a slide's picture, and how it differs from it. */
export function previewImage({ thumbnail, bareThumbnail, evidence }: Pictured): {
  readonly url?: string;
  readonly caveat?: 'missing' | 'callouts' | 'whole';
} {
  if (!thumbnail) return { caveat: 'missing' };
  if (evidence?.fields.whole) return { url: thumbnail, caveat: 'whole' };
  const hidden = evidence
    ? calloutsInPicture(evidence).map(({ name }) => evidence.fields.hide?.includes(name))
    : [];
  if (!hidden.includes(true)) return { url: thumbnail };
  return bareThumbnail && hidden.every(Boolean)
    ? { url: bareThumbnail }
    : { url: thumbnail, caveat: 'callouts' };
}
