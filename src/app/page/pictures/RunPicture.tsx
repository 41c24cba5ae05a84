import { use, useMemo, useState } from 'react';
import type { Answers } from '../../../protocol/questions.ts';
import { Guard } from '../../base/kit/Guard.tsx';
import { Loading } from '../../base/kit/Loading.tsx';
import { pin, pinFields } from '../../base/kit/pinnable.ts';
import { RichText } from '../../base/kit/RichText.tsx';
import { useTypeScale } from '../../base/kit/typeScale.ts';
import { KeptAnswers, questionKey } from '../../base/session/keptAnswers.ts';
import { useApplication } from '../../base/stores/applicationStore.ts';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { clusterOfRows, type ClusterView } from '../../base/stores/ClusterView.ts';
import { useCausesHidden } from '../../base/stores/lessonStore.ts';
import { useProblems } from '../../base/stores/problemStore.ts';
import { findSelection } from '../../base/stores/findSelection.ts';
import { useTime } from '../../base/stores/timeStore.ts';
import { useView } from '../../base/stores/viewStore.ts';
import { Pinned } from '../../base/picture/Pinned.tsx';
import { Unpictured } from '../../base/picture/Unpictured.tsx';
import { useLoadedPicture } from './loadPicture.ts';
import type { DrawingProps, Picture, PictureFacts } from '../../base/picture/PictureEntry.ts';
import { pictureName } from './pictureTable.ts';
import { plainTitle } from '../../base/kit/plainTitle.ts';
import type { Remarks } from '../../base/picture/Remarks.ts';
import { isUnbounded, PicturePlace } from '../../base/draw/Place.ts';
import type { Size } from '../../base/kit/geometry.ts';
import { useFinishedFacts } from './useFinishedFacts.ts';
import './pictures.css';
import './runPicture.css';
import './runScene.css';

const NO_ROWS = { nodes: [], components: [], pods: [], objects: [], events: [], gone: {} };

interface Props extends Pick<DrawingProps<unknown>, 'side' | 'beat' | 'plays' | 'onPlayEnd'> {
  readonly facts: PictureFacts;
  readonly box: Size;
  /** The picture that it is compared with. It is ignored if it is of another kind. */
  readonly other?: PictureFacts | undefined;
  /** A prediction is open, so it shows what happened but not why. */
  readonly isWithheld?: boolean | undefined;
  /** Its facts are later moments of one cluster. */
  readonly isLive?: boolean;
  /** A slide has the page's rows of its moment and remarks with markup, and its own sentence. */
  readonly slide?: { readonly cluster: ClusterView | undefined; readonly remarks: Remarks };
}

function pinsOf(
  { picture, now, answers }: PictureFacts,
  own: ClusterView | undefined,
  hidesCauses: boolean,
) {
  const rows = answers[questionKey({ ask: 'rows' })] as Answers['rows'] | undefined;
  const cluster = own ?? clusterOfRows(rows ?? NO_ROWS);
  const selected = picture.select ? findSelection(picture.select, cluster) : '';
  const { namespace = '', details = false, system = false } = 'scene' in picture ? {} : picture;
  return [
    pin(useCluster, cluster),
    pinFields(useTime, { now }),
    pinFields(useView, { selected, namespace, details, system }),
    pinFields(useApplication),
    pin(useProblems, []),
    pin(useCausesHidden, hidesCauses),
    pin(useTypeScale, 1),
  ];
}

function plainRemarks(picture: Picture): Remarks {
  const remarks = Object.entries('view' in picture ? picture.remarks : {});
  return new Map(remarks.map(([key, text]) => [key, plainTitle(text)]));
}

/** Draws any picture from its facts, with the page's own components, which see only those facts. */
export function RunPicture(props: Props) {
  const { facts: run, other, slide, box, isWithheld, isLive, ...playing } = props;
  const { picture, answers, isBefore } = run;
  const outer = use(PicturePlace);
  const { width, height } = box;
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
  const { cluster, remarks = isWithheld ? new Map() : plainRemarks(picture) } = slide ?? {};
  const pins = useMemo(() => pinsOf(run, cluster, hidesCauses), [run, cluster, hidesCauses]);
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
            <KeptAnswers value={answers}>
              <Pinned pins={pins}>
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
              </Pinned>
            </KeptAnswers>
          </PicturePlace>
        </Guard>
      ) : (
        <Loading />
      )}
    </figure>
  );
}
