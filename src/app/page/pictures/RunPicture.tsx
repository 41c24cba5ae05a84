import { useMemo, useState } from 'react';
import type { Answers } from '../../../protocol/questions.ts';
import { Guard } from '../../base/kit/Guard.tsx';
import { Loading } from '../../base/kit/Loading.tsx';
import { pin, pinFields } from '../../base/kit/pinnable.ts';
import { RichText } from '../../base/kit/RichText.tsx';
import { useTypeScale } from '../../base/kit/typeScale.ts';
import { KeptAnswers, questionKey } from '../../base/session/keptAnswers.ts';
import { useApplication } from '../../base/stores/applicationStore.ts';
import { clusterOfRows, useCluster } from '../../base/stores/clusterStore.ts';
import { useCausesHidden } from '../../base/stores/lessonStore.ts';
import { useProblems } from '../../base/stores/problemStore.ts';
import { useScene } from '../../base/stores/sceneStore.ts';
import { findSelection } from '../../base/stores/selectedKey.ts';
import { useTime } from '../../base/stores/timeStore.ts';
import { useTrafficTab } from '../../base/stores/trafficTab.ts';
import { useView } from '../../base/stores/viewStore.ts';
import { Pinned } from '../../base/picture/Pinned.tsx';
import { useLoadedPicture } from './loadPicture.ts';
import type { DrawingProps, PictureFacts } from '../../base/picture/PictureEntry.ts';
import { pictureName } from './pictureTable.ts';
import './pictures.css';
import './runPicture.css';
import './runScene.css';

const NO_ROWS = { nodes: [], components: [], pods: [], objects: [], events: [], gone: {} };

interface Props extends Pick<DrawingProps<unknown>, 'box' | 'size' | 'plays' | 'onPlayEnd'> {
  readonly facts: PictureFacts;
  /** The run that it is compared with. */
  readonly other?: PictureFacts | undefined;
}

function pinsOf({ picture, now, answers }: PictureFacts) {
  const rows = answers[questionKey({ ask: 'rows' })] as Answers['rows'] | undefined;
  const cluster = clusterOfRows(rows ?? NO_ROWS);
  const selected = picture.select ? findSelection(picture.select, cluster) : '';
  const { namespace = '', details = false, system = false } = 'scene' in picture ? {} : picture;
  return [
    pin(useCluster, cluster),
    pinFields(useTime, { now }),
    pinFields(useView, { selected, namespace, details, system }),
    pinFields(useTrafficTab, { services: picture.services }),
    pinFields(useApplication),
    pinFields(useScene),
    pin(useProblems, []),
    pin(useCausesHidden, false),
    pin(useTypeScale, 1),
  ];
}

/** Draws the picture of a finished run with the page's own components, which see only that run. */
export function RunPicture({ facts: run, other, box, size, ...playing }: Props) {
  const { picture, facts, answers } = run;
  const found = useLoadedPicture(picture);
  const pins = useMemo(() => pinsOf(run), [run]);
  // Components remember and animate changes of one cluster, so each run gets new ones.
  const [shown, show] = useState({ run, key: 0 });
  if (shown.run !== run) show({ run, key: shown.key + 1 });
  const name = pictureName(picture);
  const compared = other && pictureName(other.picture) === name ? other.facts : undefined;
  const style = { width: box.width, height: size === 'phone' ? undefined : box.height };
  return (
    <figure className="run-picture" data-picture={name} data-size={size} style={style}>
      {found && box.width > 0 ? (
        <Guard key={shown.key} what="panel">
          <figcaption className="sr">
            <RichText text={found.entry.sentence(facts, picture)} />
          </figcaption>
          <KeptAnswers value={answers}>
            <Pinned pins={pins}>
              <found.Drawing {...{ picture, facts, box, size }} {...playing} other={compared} />
            </Pinned>
          </KeptAnswers>
        </Guard>
      ) : (
        <Loading />
      )}
    </figure>
  );
}
