import { PROGRAMS } from '../../../course/lessons/lecture/picture.ts';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { useCan } from '../../base/stores/permissions.ts';
import { machineOf } from '../../base/story/actors.ts';
import { ControlPlaneFolded } from '../../panels/canvas/useLayout.ts';
import { FocusedMap } from './FocusedMap.tsx';
import { MapPicture } from './MapPicture.tsx';
import { ObjectsBox } from '../objects/ObjectsBox.tsx';
import { ObjectTree } from '../objects/ObjectTree.tsx';
import { ProfileTree } from '../objects/ProfileTree.tsx';
import type { DrawingProps } from '../../base/picture/PictureEntry.ts';
import { SpokenPods } from '../../panels/canvas/SpokenPods.tsx';
import type { ClusterFacts } from './ClusterFacts.ts';
import { EXCERPT, FileCard, fitsExcerpt, leavesRoom } from './FileCard.tsx';
import type { ClusterFields } from './traits.ts';
import { isUnbounded } from '../../base/draw/Place.ts';

/** Above an open prediction, the picture leaves room for the options. */
const PHONE_HEIGHT = { usual: 440, asked: 280 };

/** The map's width beside a file, px. */
const MAP_BESIDE_FILE = 720;

function MapWithFile(props: DrawingProps<ClusterFacts, ClusterFields>) {
  const {
    picture,
    facts,
    other,
    place: { box },
    remarks,
    isAlone,
  } = props;
  const { show, lines, focus, parts = PROGRAMS } = picture;
  const { file, command, isBefore = false, isAboutFile, isAsked = false } = facts;
  // The fault of a whole machine is no step of the program that has recorded it.
  const isOfMachine = facts.hop?.kind === 'work' && facts.hop.object === machineOf(facts.hop.from);
  const hop = isOfMachine ? undefined : facts.hop;
  const light = isOfMachine ? [...picture.light, `Node/${facts.hop.object}`] : picture.light;
  const isWide = box.width > MAP_BESIDE_FILE;
  // An upright slide has room for the whole file, or for its highlighted lines and what they led to.
  const showsResult = !isAboutFile && !isBefore && !hop && fitsExcerpt(lines);
  const hasRoom =
    file === undefined ||
    ((isWide || showsResult) && remarks.size === 0 && leavesRoom(file, lines));
  const isExcerpt = file !== undefined && hasRoom && !isWide;
  const showsFile = file !== undefined && !(hop && !hasRoom);
  return (
    <ControlPlaneFolded value={show === 'workers' || (isExcerpt && light.length === 0)}>
      {showsFile && (
        <FileCard name={picture.file!} text={file} lit={lines} {...{ remarks, isExcerpt }} />
      )}
      {(hasRoom || !showsFile) && (
        <MapPicture
          {...{ parts, light, focus, hop, command, isAlone }}
          remarks={file === undefined ? remarks : new Map()}
          hidesRoles={isAsked && isBefore}
          rules={facts.rules}
          other={other?.rules}
          width={showsFile && isWide ? MAP_BESIDE_FILE : box.width}
          height={box.height - (isExcerpt ? EXCERPT.height : 0)}
        />
      )}
    </ControlPlaneFolded>
  );
}

/** The map, the objects or the profiles. */
export function RunCluster(props: DrawingProps<ClusterFacts, ClusterFields>) {
  const { picture, facts: slide, remarks, place } = props;
  const { view, light } = picture;
  const cluster = useCluster();
  const height = useCan('seeCauses') ? PHONE_HEIGHT.usual : PHONE_HEIGHT.asked;
  const room = isUnbounded(place) ? { ...place.box, height } : place.box;
  // What happens to a node can move the Pods of any workload.
  const isOfWorkloads =
    picture.show === 'workers' && !picture.focus?.some((key) => key.startsWith('Node/'));
  const isInert =
    view === 'cluster' && slide.file === undefined && !slide.hop && remarks.size === 0;
  return (
    <>
      <div className="run-room" style={room} inert={isInert}>
        {view === 'cluster' ? (
          <FocusedMap focus={isOfWorkloads ? picture.focus : undefined}>
            <MapWithFile {...props} place={{ ...place, box: room }} />
          </FocusedMap>
        ) : (
          <ObjectsBox box={room} at={slide.at}>
            {view === 'objects' && <ObjectTree {...{ cluster, light, remarks, slide }} />}
            {view === 'profiles' && <ProfileTree {...{ ...slide, cluster, remarks }} />}
          </ObjectsBox>
        )}
      </div>
      {isInert && <SpokenPods pods={[...cluster.pods.values()]} />}
    </>
  );
}
