import { PROGRAMS } from '../../../lessons/lecture/picture.ts';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { ControlPlaneFolded } from '../../panels/canvas/useLayout.ts';
import { MapPicture } from './MapPicture.tsx';
import { ObjectTree } from '../objects/ObjectTree.tsx';
import { ProfileTree } from '../objects/ProfileTree.tsx';
import type { DrawingProps } from '../../base/picture/PictureEntry.ts';
import { remarksOf } from '../../base/picture/remarksOf.ts';
import { SpokenPods } from '../../panels/canvas/SpokenPods.tsx';
import type { ClusterFacts } from './ClusterFacts.ts';

const PHONE_HEIGHT = 440;

/** The map, the objects or the profiles at the end of a run. */
export function RunCluster({ picture, facts: slide, box, size }: DrawingProps<ClusterFacts>) {
  const { view, show, light, parts = PROGRAMS } = picture;
  const cluster = useCluster();
  const room = size === 'phone' ? { ...box, height: PHONE_HEIGHT } : box;
  const remarks = remarksOf(picture);
  return (
    <>
      <div className="run-room" style={room} inert={view === 'cluster'}>
        {view === 'objects' && <ObjectTree {...{ cluster, light, remarks, slide }} box={room} />}
        {view === 'profiles' && (
          <ProfileTree
            moment={{ cluster, profiles: slide.profiles }}
            {...{ slide, remarks }}
            box={room}
          />
        )}
        {view === 'cluster' && (
          <ControlPlaneFolded value={show === 'workers'}>
            <MapPicture
              {...{ parts, light, remarks }}
              {...room}
              hop={undefined}
              command={undefined}
              hidesRoles={false}
            />
          </ControlPlaneFolded>
        )}
      </div>
      {view === 'cluster' && <SpokenPods />}
    </>
  );
}
