import { Maximize2, Minimize2 } from 'lucide-react';
import type { ReactNode } from 'react';
import { use, useCallback, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { IconButton } from '../../base/kit/Button.tsx';
import { SharedScale, useLeastScale } from '../../base/draw/sharedScale.ts';
import { OnCramped } from '../../base/draw/useFit.ts';
import { PicturePlace } from '../../base/draw/Place.ts';
import { useBox } from '../../base/draw/useBox.ts';
import { BeforeAfter } from '../../base/kit/BeforeAfter.tsx';
import { IsCopied } from '../../base/draw/IsCopied.ts';
import { RunError } from './RunError.tsx';
import type { Medium, RunHead } from './RunHead.ts';
import { RunHeading } from './RunHeading.tsx';
import { RunsAnnouncement } from './RunsAnnouncement.tsx';
import { useRunNames } from './useRunNames.ts';
import { Controls } from '../../base/draw/Controls.tsx';
import './comparison.css';

/** Two runs that are higher than this cannot be seen together on a phone, px. */
const PHONE_HEIGHT_MAX = 560;
/** Only the handout has a higher box than this on a slide, px. */
const PAPER_HEIGHT_MIN = 720;

interface Props {
  /** One run or two. */
  readonly heads: readonly RunHead[];
  readonly medium: Medium;
  /** Whether the runs are above or beside each other. Bands are rows with the heading at the side. A phone always has rows. */
  readonly direction: 'rows' | 'bands' | 'columns';
  /** A class that has just voted has seen Before, so After gets the whole slide. */
  readonly followsVote?: boolean | undefined;
  /** Returns the picture of a run, which is placed in a flex column. */
  readonly children: (index: number, isEnlarged: boolean) => ReactNode;
}

/**
 * The pictures of one or two runs with their headings. It fills a flex column, except on a phone.
 * Two runs that would be illegible together become one picture with a switch.
 */
export function RunPair({ heads, medium, direction, followsVote = false, children }: Props) {
  const { t } = useTranslation('comparison');
  const names = useRunNames(heads);
  const scale = useLeastScale();
  const [chosen, choose] = useState<number>();
  // A new setting brings both runs back, so that its effect can be seen.
  const settings = heads.map(({ setting }) => setting).join();
  const [seen, setSeen] = useState(settings);
  if (seen !== settings) {
    setSeen(settings);
    choose(undefined);
  }
  const [{ width, height }, setRoot] = useBox();
  const isPair = !use(IsCopied) && heads.length > 1;
  // The switch stays until the size changes, so that a new setting moves nothing.
  const size = [medium, width, medium === 'phone' || height].join();
  const [crampedIn, setCrampedIn] = useState('');
  const onCramped = useCallback(() => setCrampedIn(size), [size]);
  const isTooHigh = use(PicturePlace).dropsUnlit || height > PHONE_HEIGHT_MAX;
  if (isPair && medium === 'phone' && isTooHigh && crampedIn !== size) onCramped();
  const hasSwitch = isPair && (followsVote || crampedIn === size);
  // Half of a slide can be too small for the back of a classroom.
  const canEnlarge = isPair && medium === 'slide' && !hasSwitch;
  const enlarged = canEnlarge ? chosen : undefined;
  const switched = hasSwitch ? (chosen ?? 1) : undefined;
  // Paper has no switch, but the height for one run below the other.
  const isPrintedTall =
    !isPair && crampedIn === size && direction === 'columns' && height > PAPER_HEIGHT_MIN;
  const isStacked = medium === 'phone' || isPrintedTall || (enlarged ?? switched) !== undefined;
  return (
    <div
      ref={setRoot}
      className="before-after fills"
      data-medium={medium}
      data-direction={isStacked ? 'rows' : direction}
      data-has-switch={hasSwitch || undefined}
    >
      {hasSwitch && (
        <BeforeAfter
          side={switched ? 'after' : 'before'}
          onChoose={(side) => choose(Number(side === 'after'))}
        />
      )}
      <OnCramped value={heads.length > 1 && crampedIn !== size ? onCramped : undefined}>
        {heads.map(
          ({ error }, index) =>
            (enlarged ?? index) === index && (
              <div key={index} className="before-after-run" inert={(switched ?? index) !== index}>
                <RunHeading {...{ heads, index, medium }} />
                <div className="before-after-picture flex-column">
                  <SharedScale value={scale}>
                    {error ? <RunError error={error} /> : children(index, enlarged === index)}
                  </SharedScale>
                </div>
                {canEnlarge && (
                  <Controls>
                    <IconButton
                      className="run-enlarge"
                      icon={enlarged === index ? Minimize2 : Maximize2}
                      label={
                        enlarged === index ? t('showBoth') : t('enlarge', { name: names[index] })
                      }
                      onClick={() => choose(enlarged === index ? undefined : index)}
                    />
                  </Controls>
                )}
              </div>
            ),
        )}
      </OnCramped>
      <RunsAnnouncement heads={heads} />
    </div>
  );
}
