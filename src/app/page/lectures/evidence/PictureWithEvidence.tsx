import type { ReactNode } from 'react';
import { useMemo } from 'react';
import { PictureFrame } from '../../../base/draw/PictureFrame.tsx';
import { OnCramped } from '../../../base/draw/useFit.ts';
import { useCrampedTries } from '../../../base/draw/useCrampedTries.ts';
import type { Size } from '../../../base/kit/geometry.ts';
import type { Evidence } from './Evidence.ts';
import { EvidenceCard } from './EvidenceCard.tsx';
import {
  briefCards,
  evidenceLayouts,
  giveWay,
  isBetterApart,
  wholeBeside,
} from './layOutEvidence.ts';
import { traitsOf } from '../../pictures/pictureTable.ts';
import type { Picture } from '../../../base/picture/PictureEntry.ts';

/**
 * `least` is the smallest box in which a picture can be laid out; in less room it is scaled down.
 * `wanted` is the size below which it gets harder to read.
 */
const NEEDS = {
  narrow: { least: { width: 720, height: 0 }, wanted: { width: 760, height: 440 } },
  medium: { least: { width: 560, height: 0 }, wanted: { width: 860, height: 452 } },
  wide: { least: { width: 720, height: 0 }, wanted: { width: 1184, height: 452 } },
  whole: { least: { width: 1184, height: 452 }, wanted: { width: 1184, height: 452 } },
  upright: { least: { width: 0, height: 440 }, wanted: { width: 1, height: 520 } },
};
/** The cards of a cramped picture become brief, and then change sides. If that fails too, the picture has to say less. */
const TRIES = { brief: 1, moved: 2, last: 3 };
/** From this width on, pictures have the layout of a wide slide, px. */
const UPRIGHT_WIDTH_MAX = 540;

interface Props {
  readonly step: Picture;
  readonly cards: readonly Evidence[];
  readonly box: Size;
  readonly isUpright: boolean;
  /** Draws the picture in a box. */
  readonly children: (box: Size) => ReactNode;
}

/** Shares the box of a slide's picture between the picture and its cards. */
export function PictureWithEvidence({
  step,
  cards,
  box: { width, height },
  isUpright,
  children,
}: Props) {
  const { least, wanted } = NEEDS[isUpright ? 'upright' : traitsOf(step).width];
  const [tries, retry] = useCrampedTries([cards, width, height], cards.length > 0 ? TRIES.last : 0);
  const { inner, own, layout } = useMemo(() => {
    const box = { width, height };
    const shown = tries >= TRIES.brief ? briefCards(cards) : giveWay(cards, box, wanted, isUpright);
    const apart = !isUpright && isBetterApart(shown, box, wanted) ? 1 : 0;
    const rest = shown.slice(apart);
    const [best, ...others] = evidenceLayouts(rest, box, wanted, isUpright);
    const moved = others.find(({ place, scrolls }) => place !== best!.place && !scrolls);
    const chosen = (tries === TRIES.moved && moved) || best!;
    const whole = wholeBeside(cards.slice(apart), chosen);
    return {
      inner: shown.slice(0, apart),
      own: whole ? cards.slice(apart) : rest,
      layout: whole ?? chosen,
    };
  }, [cards, width, height, wanted, isUpright, tries]);
  const { picture, fontSize, columns } = layout;
  const scale = Math.min(1, picture.width / least.width, picture.height / least.height);
  // No picture is designed for a box that is wider than a slide's.
  const widest = Math.max(width, UPRIGHT_WIDTH_MAX);
  const size = {
    width: Math.min(widest, Math.round(picture.width / scale)),
    height: Math.round(picture.height / scale),
  };
  return (
    <div className="evidence-split grow" data-place={layout.place}>
      {inner.length > 0 ? (
        <div style={picture}>
          <PictureWithEvidence {...{ step, isUpright }} cards={inner} box={picture}>
            {children}
          </PictureWithEvidence>
        </div>
      ) : (
        <PictureFrame box={picture} layouts={[{ ...size, smallestText: 20 }]}>
          <div key={tries} className="evidence-picture">
            <OnCramped value={retry}>{children(size)}</OnCramped>
          </div>
        </PictureFrame>
      )}
      <div
        className="evidence-cards"
        style={{ width: layout.cards.width, maxHeight: layout.cards.height, fontSize }}
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- keys scroll it
        tabIndex={layout.scrolls ? 0 : undefined}
      >
        {own.map((card) => (
          <EvidenceCard key={card.is} {...{ card, columns }} />
        ))}
      </div>
    </div>
  );
}
