import { use, useMemo, useState } from 'react';
import { Guard } from '../../base/kit/Guard.tsx';
import { Loading } from '../../base/kit/Loading.tsx';
import { RichText } from '../../base/kit/RichText.tsx';
import { Unpictured } from '../../base/picture/Unpictured.tsx';
import { useLoadedPicture } from './loadPicture.ts';
import type { DrawingProps, Picture, PictureFacts } from '../../base/picture/PictureEntry.ts';
import { pictureName } from './pictureTable.ts';
import { plainTitle } from '../../base/kit/plainTitle.ts';
import type { Remarks } from '../../base/picture/Remarks.ts';
import { isUnbounded, PicturePlace } from '../../base/draw/Place.ts';
import type { Size } from '../../base/kit/geometry.ts';
import { useFinishedFacts } from './useFinishedFacts.ts';
import { withMarks } from '../../../protocol/users.ts';
import { Strip } from '../../views/users/Strip.tsx';
import { stripUnder } from '../../views/users/stripSize.ts';
import './pictures.css';
import './runPicture.css';
import './runScene.css';

interface Props extends Pick<DrawingProps<unknown>, 'side' | 'beat' | 'plays' | 'onPlayEnd'> {
  readonly facts: PictureFacts;
  readonly box: Size;
  /** The picture that it is compared with. It is ignored if it is of another kind. */
  readonly other?: PictureFacts | undefined;
  /** A prediction is open, so it shows what happened but not why. */
  readonly isWithheld?: boolean | undefined;
  /** Its facts are later moments of one cluster. */
  readonly isLive?: boolean;
  /** A slide has remarks with markup, and its own sentence. */
  readonly slide?: { readonly remarks: Remarks };
}

function plainRemarks(picture: Picture): Remarks {
  const remarks = Object.entries('view' in picture ? picture.remarks : {});
  return new Map(remarks.map(([key, text]) => [key, plainTitle(text)]));
}

/** Draws any picture from its facts, in a place that has the given box and no controls. */
export function RunPicture(props: Props) {
  const { facts: run, other, slide, box, isWithheld, isLive, ...playing } = props;
  const { picture, isBefore } = run;
  const outer = use(PicturePlace);
  const strip = run.users && stripUnder({ ...outer, box }, run.users);
  const { width } = box;
  const height = box.height - (strip?.height ?? 0);
  const place = useMemo(
    () => ({ ...outer, box: { width, height }, hasControls: false }),
    [outer, width, height],
  );
  const found = useLoadedPicture(picture);
  const hidesCauses = Boolean(isWithheld) && found?.entry.unexplained !== undefined;
  // Components remember and animate changes of one cluster, so each run gets new ones.
  const [shown, show] = useState({ run, key: 0, count: 0 });
  const name = pictureName(picture);
  const goesOn = isLive && pictureName(shown.run.picture) === name;
  if (shown.run !== run) show({ run, key: shown.key + (goesOn ? 0 : 1), count: shown.count + 1 });
  const read = useFinishedFacts(run, found?.entry.finish, shown.key);
  const facts = useMemo(
    () => (hidesCauses ? found.entry.unexplained!(read) : read),
    [read, found, hidesCauses],
  );
  const { remarks = isWithheld ? new Map() : plainRemarks(picture) } = slide ?? {};
  const compared = other && pictureName(other.picture) === name ? other.facts : undefined;
  const style = { width: box.width, height: isUnbounded(place) ? undefined : box.height };
  const size = isUnbounded(place) ? 'phone' : place.hasLargeText ? 'slide' : 'page';
  return (
    <figure className="run-picture flex-column" data-picture={name} data-size={size} style={style}>
      {found && box.width > 0 ? (
        <Guard key={shown.key} what="panel" about={String(shown.count)}>
          {!isWithheld && (!slide || facts === undefined) && (
            <figcaption className="sr">
              <RichText text={found.entry.sentence(facts, picture)} />
            </figcaption>
          )}
          <PicturePlace value={place}>
            {facts === undefined ? (
              <Unpictured sentence={found.entry.sentence(facts, picture)} />
            ) : (
              <found.Drawing
                {...{ picture, facts, remarks, isBefore, place }}
                {...playing}
                other={compared}
                isAlone={!!slide}
              />
            )}
            {strip && (
              <Strip
                users={isWithheld ? withMarks(run.users, () => false) : run.users}
                size={strip}
              />
            )}
          </PicturePlace>
        </Guard>
      ) : (
        <Loading />
      )}
    </figure>
  );
}
