import { useTranslation } from 'react-i18next';
import { placeholder } from '../../../base/kit/drawn.ts';
import type { Lecture, LectureFigure } from '../../../../course/lessons/lecture/Lecture.ts';
import { versionIn } from '../../../base/i18n/versionIn.ts';
import { useImageUrl } from './useImageUrl.ts';
import './figure.css';

interface Props {
  readonly figure: LectureFigure;
  readonly files: Lecture['files'];
  /** The lecture's own language. */
  readonly language?: string | undefined;
  readonly isPrinted?: boolean;
}

/** A still image of a lecture, in the page's language and theme. It is as large as its parent allows. */
export function Figure({ figure, files, language = '', isPrinted = false }: Props) {
  const { i18n } = useTranslation('lecture');
  const content = files[versionIn(figure.file, i18n.language, language).words] ?? '';
  const { url, isWaiting } = useImageUrl(content, isPrinted);
  const { lang, words } = versionIn(figure.alt, i18n.language, language);
  return (
    <img
      className="lecture-figure"
      src={url}
      alt={words}
      lang={lang || undefined}
      ref={isWaiting ? placeholder : undefined}
      draggable={false}
    />
  );
}
