import { useMemo } from 'react';
import { PROGRAMS } from '../../../course/lessons/lecture/picture.ts';
import { machineOf } from '../../base/story/actors.ts';
import { MapPicture } from './MapPicture.tsx';
import { ObjectsBox } from '../objects/ObjectsBox.tsx';
import { ObjectTree } from '../objects/ObjectTree.tsx';
import { ProfileTree } from '../objects/ProfileTree.tsx';
import type { DrawingProps } from '../../base/picture/PictureEntry.ts';
import { SpokenPods } from '../../panels/canvas/SpokenPods.tsx';
import type { ClusterFacts } from './ClusterFacts.ts';
import { EXCERPT, FileCard, fitsExcerpt, leavesSpace } from './FileCard.tsx';
import { StillUsers } from './StillUsers.tsx';
import type { ClusterFields } from './traits.ts';
import { isUnbounded } from '../../base/draw/Place.ts';
import { clusterOfRows } from '../../base/stores/ClusterView.ts';

/** Above an open prediction, the picture leaves space for the options. */
const PHONE_HEIGHT = { usual: 440, asked: 280 };

/** The map's width beside a file, px. */
const MAP_BESIDE_FILE = 720;

const isObjectKey = (part: string): boolean => /^[A-Z]\w*\//.test(part);

function MapWithFile(props: DrawingProps<ClusterFacts, ClusterFields>) {
  const { picture, facts, other, place, remarks, isAlone } = props;
  const { box } = place;
  const { show, lines, parts = PROGRAMS } = picture;
  const { file, isBefore = false, isAboutFile, isAsked = false } = facts;
  // The fault of a whole machine is no step of the program that has recorded it.
  const isOfMachine = facts.hop?.kind === 'work' && facts.hop.object === machineOf(facts.hop.from);
  const hop = isOfMachine ? undefined : facts.hop;
  const light = isOfMachine ? [...picture.light, `Node/${facts.hop.object}`] : picture.light;
  // A step about a file, a message or some programs needs the map that has them.
  const isPlain = file === undefined && !hop && remarks.size === 0 && light.every(isObjectKey);
  if (facts.users && isPlain) return <StillUsers facts={facts.users} place={place} />;
  const isWide = box.width > MAP_BESIDE_FILE;
  // An upright slide has space for the whole file, or for its highlighted lines and what they led to.
  const showsResult = !isAboutFile && !isBefore && !hop && fitsExcerpt(lines);
  const fitsBoth =
    file === undefined ||
    ((isWide || showsResult) && remarks.size === 0 && leavesSpace(file, lines));
  const isExcerpt = file !== undefined && fitsBoth && !isWide;
  const showsFile = file !== undefined && !(hop && !fitsBoth);
  const width = showsFile && isWide ? MAP_BESIDE_FILE : box.width;
  const height = box.height - (isExcerpt ? EXCERPT.height : 0);
  return (
    <>
      {showsFile && (
        <FileCard name={picture.file!} text={file} lit={lines} {...{ remarks, isExcerpt }} />
      )}
      {(fitsBoth || !showsFile) && (
        <MapPicture
          {...{ facts, other, parts, light, hop, isAlone }}
          foldsControlPlane={show === 'workers' || (isExcerpt && light.length === 0)}
          remarks={file === undefined ? remarks : new Map()}
          hidesRoles={isAsked && isBefore}
          place={{ ...place, box: { width, height } }}
        />
      )}
    </>
  );
}

/** The map, the objects or the profiles. */
export function RunCluster(props: DrawingProps<ClusterFacts, ClusterFields>) {
  const { picture, facts: slide, remarks, place } = props;
  const { view, light } = picture;
  const cluster = useMemo(() => clusterOfRows(slide.rows), [slide.rows]);
  const height = slide.map.common.hidesCauses ? PHONE_HEIGHT.asked : PHONE_HEIGHT.usual;
  const box = isUnbounded(place) ? { ...place.box, height } : place.box;
  const isInert =
    view === 'cluster' && slide.file === undefined && !slide.hop && remarks.size === 0;
  return (
    <>
      <div className="run-room" style={box} inert={isInert}>
        {view === 'cluster' ? (
          <MapWithFile {...props} place={{ ...place, box }} />
        ) : (
          <ObjectsBox box={box} at={slide.at}>
            {view === 'objects' && <ObjectTree {...{ cluster, light, remarks, slide }} />}
            {view === 'profiles' && <ProfileTree {...{ ...slide, cluster, remarks }} />}
          </ObjectsBox>
        )}
      </div>
      {isInert && <SpokenPods pods={slide.rows.pods} />}
    </>
  );
}
