import type { ReactNode } from 'react';
import { useEffectEvent, useLayoutEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../base/kit/Button.tsx';
import { retryMissingParts } from '../../base/kit/fetchLate.ts';
import type { Size } from '../../base/kit/geometry.ts';
import { Guard } from '../../base/kit/Guard.tsx';
import type { OpenLecture } from '../lectures/lecturePlayer.ts';
import { moveLecture, openLecture, useOpenLecture } from '../lectures/lecturePlayer.ts';
import { isDrawn } from '../../base/kit/drawn.ts';
import { factsOf, readsPageCluster } from '../lectures/slideFacts.ts';
import type { Drawing } from './FittedPicture.tsx';
import { FittedPicture } from './FittedPicture.tsx';
import type { Passage } from './passages.ts';
import { figureOf } from './passages.ts';

interface Props {
  readonly wanted: Passage;
  /** The picture follows the one before it, and so is animated. */
  readonly moves: boolean;
  /** Raising it draws the picture again. */
  readonly plays: number;
  readonly room: Size;
  readonly onDrawn: (passage: Passage | undefined) => void;
}

interface Layer {
  readonly key: string;
  readonly id: string;
  readonly content: Drawing | { readonly error: string };
}

/** Returns what the player has for a passage, if it has come that far. */
function layerOf(open: OpenLecture, { wanted, moves, plays }: Props): Layer | undefined {
  const { id, written } = wanted;
  const { shown, busy } = open;
  const failed = (error: string): Layer => ({ key: 'failure', id, content: { error } });
  if (open.error !== '') return busy ? undefined : failed(open.error);
  if (shown?.step !== wanted.step) return undefined;
  if (shown.slide !== Math.min(wanted.slide, shown.slides.length - 1)) return undefined;
  const slide = shown.slides[shown.slide]!;
  // Both slides of a vote show the same runs.
  if (!('do' in written))
    return { key: `${written.id} ${plays}`, id, content: { step: written, slide, moves: true } };
  const facts = factsOf(slide);
  if (slide.error !== undefined) return failed(slide.error);
  if (facts instanceof Error) return failed(facts.message);
  if (!facts || (busy && readsPageCluster(written))) return undefined;
  // The beats of a scene are one drawing, whose parts glide to their next places.
  const key = `${slide.scene ? written.id : id} ${plays}`;
  return { key, id, content: { step: written, slide, moment: shown.view, moves } };
}

function Failure({ error, onRetry }: { error: string; onRetry: () => void }) {
  const { t } = useTranslation('reader');
  return (
    <div className="reader-failure surface" role="alert">
      <b>{t('failed')}</b>
      <pre className="pre-wrap">{error}</pre>
      <Button data-id="reader/retry" onClick={onRetry}>
        {t('retry')}
      </Button>
    </div>
  );
}

interface WatchedProps {
  readonly id: string;
  readonly isHidden: boolean;
  readonly onDrawn: () => void;
  readonly children: ReactNode;
}

function Watched({ id, isHidden, onDrawn, children }: WatchedProps) {
  const box = useRef<HTMLDivElement>(null);
  const report = useEffectEvent(onDrawn);
  useLayoutEffect(() => {
    const element = box.current!;
    const check = (): void => {
      if (!isDrawn(element)) return;
      observer.disconnect();
      report();
    };
    const observer = new MutationObserver(check);
    observer.observe(element, { childList: true, subtree: true });
    check();
    return () => observer.disconnect();
    // oxlint-disable-next-line react/exhaustive-effect-dependencies -- each beat of a scene is reported
  }, [id]);
  return (
    <div className="reader-layer overlay" ref={box} inert={isHidden}>
      <Guard what="panel" about={id}>
        {children}
      </Guard>
    </div>
  );
}

/** Takes the player to a passage, and draws its picture. The previous one stays until that is complete. */
export function LivePicture(props: Props) {
  const { wanted, room, onDrawn } = props;
  const { step, slide } = wanted;
  const open = useOpenLecture();
  const isOpen = open !== undefined;
  useLayoutEffect(() => {
    if (isOpen) moveLecture({ step, slide });
  }, [isOpen, step, slide]);
  const [front, setFront] = useState<Layer>();
  const isStill = figureOf(wanted) !== undefined;
  if (isStill && front) setFront(undefined);
  if (!open || isStill) return null;
  const next = layerOf(open, props);
  const retry = (): void => {
    retryMissingParts();
    setFront(undefined);
    onDrawn(undefined);
    openLecture(open.entry, { step, slide });
  };
  const layers = front?.key === next?.key ? [next] : [front, next];
  return layers
    .filter((layer) => layer !== undefined)
    .map((layer) => (
      <Watched
        key={layer.key}
        id={layer.id}
        isHidden={layer.key !== front?.key}
        onDrawn={() => {
          if (layer !== next) return;
          setFront(layer);
          onDrawn(wanted);
        }}
      >
        {'error' in layer.content ? (
          <Failure error={layer.content.error} onRetry={retry} />
        ) : (
          <FittedPicture {...layer.content} lecture={open.lecture} room={room} />
        )}
      </Watched>
    ));
}
