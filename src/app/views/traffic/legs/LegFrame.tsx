import type { ReactNode } from 'react';
import { use } from 'react';
import { useTranslation } from 'react-i18next';
import { plainText } from '../../../../protocol/markup.ts';
import { NARROW, useMedia } from '../../../base/kit/useMedia.ts';
import { useFit } from '../../../base/draw/useFit.ts';
import { PicturePlace } from '../../../base/draw/Place.ts';
import { LeastType } from '../../../base/draw/LeastType.ts';
import { useBox } from '../../../base/draw/useBox.ts';
import type { Size } from '../../../base/kit/geometry.ts';
import type { Beat } from '../../../base/stores/Scene.ts';
import { useFollowingScroll } from '../useFollowingScroll.ts';
import { UPRIGHT_BELOW } from './measures.ts';
import '../path/path.css';
import '../path/pathMotion.css';
import './legs.css';

/** Larger labels would overlap, in the picture's units. */
const LEAST_TYPE_MAX = 22.2;
const UPRIGHT = { smallestText: 16.5, scaleMax: 1.2 };
/** In a low place: the size up to which labels grow, and what stays in sight below the beat. */
const LOW = { smallestText: 18, below: 70 };

interface Content {
  readonly size: Size;
  /** The place of the beat, which stays in sight where the picture scrolls. Without one, it stays where it is. */
  readonly focusY: number | undefined;
  /** From the bottom to the top. What moves has a layer of its own, so that the rest is not repainted. */
  readonly layers: readonly ReactNode[];
  readonly controls: ReactNode;
}

interface Props {
  readonly leg: 'name' | 'network';
  readonly beats: readonly Beat[];
  readonly beat: number;
  /** The picture is given controls. */
  readonly isOperated: boolean;
  readonly draw: (isUpright: boolean, isLow: boolean) => Content;
}

/** Scales a leg's drawing to its box, and gives screen readers its captions. */
export function LegFrame({ leg, beats, beat, isOperated, draw }: Props) {
  const { t } = useTranslation('legs');
  const { leastText, scrolls, dropsUnlit = false } = use(PicturePlace);
  const [box, setFigure, figure] = useBox();
  const isUpright = box.width > 0 ? box.width < UPRIGHT_BELOW : dropsUnlit;
  const isLow = isUpright && dropsUnlit;
  const { size, focusY, layers, controls } = draw(isUpright, isLow);
  // On a phone, the controls of the live picture need room for fingers.
  const isFullWidth = useMedia(NARROW) && isOperated && scrolls && isUpright;
  const { scale, overflows } = useFit(
    isFullWidth ? { ...box, height: Infinity } : box,
    [{ ...size, smallestText: LEAST_TYPE_MAX, ...(isUpright && UPRIGHT), ...(isLow && LOW) }],
    isUpright || Boolean(figure?.closest('.path-tab.large')),
  );
  const lift = isLow ? box.height / 2 - LOW.below * scale : 0;
  useFollowingScroll(figure, focusY && focusY * scale - lift, box.height);
  const captions = beats.map(({ caption, params }) => plainText(t(caption, params)));
  const viewBox = `0 0 ${size.width} ${size.height}`;
  return (
    <figure
      ref={setFigure}
      className={`path-picture overlay centring leg-picture ${isUpright ? 'upright' : ''} ${overflows ? 'scrolls shades-more' : ''}`}
      aria-label={t(`picture.${leg}`)}
      data-id={`leg-picture/${leg}`}
    >
      <div
        className="path-stage"
        style={{ width: size.width * scale, aspectRatio: size.width / size.height }}
      >
        <LeastType value={Math.min(leastText / scale + 0.05, LEAST_TYPE_MAX)}>
          {/* oxlint-disable-next-line jsx-a11y/prefer-tag-over-role */}
          <div role="img" aria-label={captions[beat]}>
            {layers.map((layer, i) => (
              <svg key={i} viewBox={viewBox} aria-hidden="true">
                {layer}
              </svg>
            ))}
          </div>
          {controls}
        </LeastType>
      </div>
      <ol className="sr" aria-label={t('path:steps')}>
        {captions.map((caption, i) => (
          <li key={i}>{caption}</li>
        ))}
      </ol>
    </figure>
  );
}
