import { Presentation } from 'lucide-react';
import type { ReactNode } from 'react';
import { memo, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { shallow } from 'zustand/shallow';
import { Guard } from '../../../base/kit/Guard.tsx';
import { useSize } from '../../../base/kit/useSize.ts';
import { ExperimentThumbnail } from '../ExperimentThumbnail.tsx';
import { SLIDE } from '../../lectures/Deck.ts';
import { SlideView } from '../../lectures/SlideView.tsx';
import { recordedEvidence } from '../evidence/recordedEvidence.ts';
import { stepOf } from '../lectureSource.ts';
import type { RecordedSlide } from '../Recording.ts';
import { hasMoment } from '../Recording.ts';
import { THUMBNAIL_SCALE } from '../thumbnail.ts';
import { useRecording } from '../useRecording.ts';
import { deckOfStep } from './deckOfStep.ts';
import { previewImage } from './previewImage.ts';
import '../../lectures/lecture.css';
import './slidePreview.css';

interface Props {
  readonly slide: RecordedSlide;
  /** A large preview runs its experiment. */
  readonly isLarge?: boolean;
  readonly isAnswered?: boolean;
}

function pictureOf({ slide, isLarge }: Props): ReactNode {
  if (slide.kind === 'experiment' && !isLarge)
    return <ExperimentThumbnail id={slide.source ? undefined : slide.experiment} />;
  if (!hasMoment(slide)) return undefined;
  const { url } = previewImage(slide);
  return (
    <div className="recorded-picture">
      {url ? (
        <img src={url} style={{ zoom: 1 / THUMBNAIL_SCALE }} alt="" />
      ) : (
        <Presentation size={160} strokeWidth={1} />
      )}
    </div>
  );
}

function useEvidence(slide: RecordedSlide) {
  const { run, at = 0, evidence, picture } = hasMoment(slide) ? slide : {};
  const actions = useRecording((s) => s.recording?.runs.find(({ id }) => id === run)?.actions);
  return useMemo(
    () => recordedEvidence({ at, evidence, picture }, actions ?? []),
    [at, evidence, picture, actions],
  );
}

function Content(props: Props) {
  const { slide, isAnswered } = props;
  const language = useRecording((state) => state.recording?.language ?? 'en');
  const evidence = useEvidence(slide);
  const { experiment = '', source, values } = slide.kind === 'experiment' ? slide : {};
  const image = slide.kind === 'figure' ? slide.image : undefined;
  // New files would run the experiment again for every letter of the title.
  const files = useMemo(() => (source ? { [experiment]: source } : {}), [experiment, source]);
  const { lecture, outline } = deckOfStep(
    stepOf({ ...slide, ...(image && { image: 'image' }) }),
    language,
  );
  const { step } = outline[0]!;
  const answered = isAnswered &&
    step.kind === 'question' && { answer: step.answer!, text: step.after ?? step.text };
  const slides = [{ at: 0, vars: {}, text: step.text, evidence, ...answered }];
  const box = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    // Scripts must find only the page's own caption.
    for (const part of box.current!.querySelectorAll('[data-id]')) part.removeAttribute('data-id');
  });
  return (
    <div className="lecture-slide" ref={box}>
      <SlideView
        key={JSON.stringify([experiment, values])}
        lecture={{ ...lecture, files: image ? { image } : files }}
        outline={outline}
        shown={{ step: 0, slide: 0, slides, view: undefined }}
        picture={pictureOf(props)}
      />
    </div>
  );
}

const visibleFields = ({ slide, ...rest }: Props) => ({
  ...slide,
  ...rest,
  notes: '',
  prose: '',
  answerProse: '',
  chapter: '',
});

/** Draws a recorded slide as the player does, but with the stored image of its picture, so it needs no cluster. */
export const SlidePreview = memo(
  function SlidePreview(props: Props) {
    const [box, setBox] = useState<HTMLElement | null>(null);
    const { width } = useSize(box);
    return (
      <div className="slide-copy recorded-preview" ref={setBox} inert aria-hidden>
        <div style={{ ...SLIDE, scale: String(width / SLIDE.width) }}>
          <Guard what="panel">
            <Content {...props} />
          </Guard>
        </div>
      </div>
    );
  },
  (before, after) => shallow(visibleFields(before), visibleFields(after)),
);
