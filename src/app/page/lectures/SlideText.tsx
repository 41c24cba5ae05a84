import { useTranslation } from 'react-i18next';
import type { TextNamespace } from '../../base/kit/translate.ts';
import { literals } from '../../../protocol/markup.ts';
import { RichText } from '../../base/kit/RichText.tsx';
import { useSay } from '../../base/stores/useSay.ts';
import { LessonText } from '../curriculum/LessonText.tsx';
import type { Slide } from './Slide.ts';

export interface SlideProps {
  readonly slide: Slide;
  readonly language: string;
}

/** The sentence of a slide: the lecture's own, or that of its beat or hop. */
export function SlideText({ slide, language }: SlideProps) {
  const { text, vars, hop, scene } = slide;
  const beat = scene?.beats[scene.beat];
  const { t } = useTranslation((beat?.caption.split(':')[0] ?? 'story') as TextNamespace);
  const say = useSay();
  if (beat && !text) return <RichText text={t(beat.caption, literals(beat.params))} />;
  if (hop && !text) return <RichText text={say(hop)} />;
  return <LessonText text={text} vars={vars} language={language} />;
}
