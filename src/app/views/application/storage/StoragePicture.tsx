import { type ReactNode, use } from 'react';
import { PictureFrame } from '../../../base/draw/PictureFrame.tsx';
import { Line, Sign, Text } from '../../../base/draw/shapes.tsx';
import { PicturePlace } from '../../../base/draw/Place.ts';
import { rectStyle, type Size } from '../../../base/kit/geometry.ts';
import { RichText } from '../../../base/kit/RichText.tsx';
import { storageCaption } from './facts/storageCaption.ts';
import type { Telling } from './facts/words.ts';
import { type Shape, SMALL } from './layout/Plan.ts';
import { plansFor, WIDE_FROM } from './layout/plansFor.ts';
import { StorageTable } from './StorageTable.tsx';
import './storage.css';

function Drawn({ shape }: { shape: Shape }) {
  if ('path' in shape) return <Line {...shape} />;
  if ('mark' in shape) return <Sign name={shape.mark} at={shape.at} size={18} />;
  return (
    <g>
      {shape.full !== shape.text && <title>{shape.full}</title>}
      <Text {...shape}>{shape.text}</Text>
    </g>
  );
}

interface Props {
  readonly telling: Telling;
  readonly box: Size;
  readonly path: string | undefined;
  readonly isLive?: boolean;
  readonly other?: Telling['facts'] | undefined;
  /** The problem of a board, with its fix. */
  readonly callout?: ReactNode;
}

/** Where the data lives: each path with its claim, its volume and its disk, within their places. */
export function StoragePicture({ telling, box, path, isLive, other, callout }: Props) {
  const place = use(PicturePlace);
  const { rows, earlierDisks } = telling.facts;
  if (rows.length + earlierDisks.length === 0)
    return (
      <p className="storage-nothing">
        <RichText text={storageCaption(telling)} />
      </p>
    );
  const plans = plansFor(telling, box, place, { path, isLive, other, hasCallout: !!callout });
  const scaleMax = Math.max(box.width < WIDE_FROM ? 1.1 : 1.6, place.leastText / SMALL);
  const layouts = plans.map((plan) => ({ ...plan, smallestText: SMALL, scaleMax }));
  return (
    <>
      {!plans[0]!.callout && callout}
      <PictureFrame box={{ ...box, height: box.height - 1 }} layouts={layouts}>
        {({ layout: { width, height, shapes, callout: slot } }) => (
          <>
            <svg className="storage-drawing" {...{ width, height }} aria-hidden>
              {shapes.map((shape, i) => (
                <Drawn key={'id' in shape ? shape.id : i} shape={shape} />
              ))}
            </svg>
            {slot && (
              <div className="storage-callout" style={rectStyle(slot)}>
                {callout}
              </div>
            )}
          </>
        )}
      </PictureFrame>
      <StorageTable telling={telling} />
    </>
  );
}
