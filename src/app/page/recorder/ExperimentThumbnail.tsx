import { FlaskConical } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import './experimentThumbnail.css';

/** `npm run shots -- -g thumbnail` takes these pictures of real runs. */
const THUMBNAILS = import.meta.glob<string>('./thumbnails/*.webp', {
  eager: true,
  import: 'default',
});

/** The picture of the built-in experiment with this id, or else an icon. */
export function ExperimentThumbnail({ id }: { id: string | undefined }) {
  const { i18n } = useTranslation('lessons');
  const thumbnail = id && THUMBNAILS[`./thumbnails/${id}.${i18n.language}.webp`];
  return (
    <span className="question-thumbnail centring">
      {thumbnail ? <img src={thumbnail} alt="" loading="lazy" /> : <FlaskConical aria-hidden />}
    </span>
  );
}
