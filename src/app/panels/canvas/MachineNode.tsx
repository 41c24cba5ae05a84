import { memo, useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import type { Rect } from '../../base/kit/geometry.ts';
import { rectStyle } from '../../base/kit/geometry.ts';
import { lookOf } from '../../base/draw/things.ts';
import { isUnfinished } from '../../base/graph/joining.ts';
import type { Layout, Place } from '../../base/graph/layout.ts';
import type { Interior } from '../../base/graph/stations.ts';
import { interiorOf, isCompact } from '../../base/graph/stations.ts';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { usePlayback } from '../../base/stores/playback.ts';
import { useView } from '../../base/stores/viewStore.ts';
import { Agents } from './Agents.tsx';
import { isFaultOn } from './faultSubject.ts';
import { MachineHead } from './MachineHead.tsx';
import { Meters } from './Meters.tsx';
import { nodeStatus } from './nodeStatus.ts';
import { PodList } from './PodList.tsx';
import { StationBox } from './StationBox.tsx';
import { TileBody } from './TileBody.tsx';
import { Vacancy, Water } from './Water.tsx';

const COMPONENTS = ['etcd', 'kube-scheduler', 'kube-controller-manager', 'kube-apiserver'];

interface MachineData {
  readonly place: Place;
  readonly l: Layout;
  /** Its position among all machines. */
  readonly n: number;
  /** The first Pod is yet to come. */
  readonly vacant: boolean;
}

function Components({ place, l, stations }: MachineData & Pick<Interior, 'stations'>) {
  const { t } = useTranslation('canvas');
  return (
    <ul className="comps" aria-label={t('componentsOf', { node: place.name })}>
      {COMPONENTS.map((binary) => (
        <StationBox
          key={binary}
          machine={place.name}
          binary={binary}
          box={stations[binary]!}
          counters={l.details && !place.brief && !l.apiOnly}
        />
      ))}
    </ul>
  );
}

function Cni({ node, box }: { node: string; box: Rect }) {
  const cidr = useCluster((s) => s.nodes[node]?.podCIDR ?? '');
  const id = `${node}/cni`;
  return (
    <span className="port b-cni" style={rectStyle(box)} data-id={id} data-actor={id}>
      <button type="button" className="nopan" data-part="cni" tabIndex={-1}>
        CNI {cidr}
      </button>
    </span>
  );
}

function Pods({ place, l, n, vacant, water }: MachineData & Pick<Interior, 'water'>) {
  if (water.h === 0 || place.aside) return null;
  const tiled = !place.controlPlane && l.level !== 'card';
  // The key makes a tile read its Pods again.
  if (tiled) return <TileBody key={String(l.details)} node={place.name} />;
  const alone = l.rows.length === 0;
  return (
    <>
      {!l.apiOnly && <Water box={water} n={n} />}
      {vacant && !l.details && !l.apiOnly && (alone || !place.controlPlane) && (
        <Vacancy box={water} />
      )}
      <PodList
        node={place.name}
        water={water}
        guestsOnly={place.controlPlane && !alone}
        details={l.details}
      />
    </>
  );
}

/** A machine: one node of the diagram. */
export const MachineNode = memo(function MachineNode({ data }: { data: MachineData }) {
  const { t } = useTranslation('canvas');
  const { place, l } = data;
  const { name, controlPlane } = place;
  const { head, water, meters, stations } = useMemo(() => interiorOf(place, l), [place, l]);
  const node = useCluster((s) => s.nodes[name]);
  const selected = useView((s) => s.selected === `Node/${name}`);
  const isSubject = usePlayback((p) => isFaultOn(p, name));
  const present = node !== undefined && node.status !== 'Absent';
  const status = node?.isUnseen ? t('unseen') : present ? nodeStatus(node) : t('booting');
  const isLost = node?.powered === false || (present && !place.aside && node.status !== 'Ready');
  const classes = [
    'host',
    l.level,
    controlPlane ? 'master' : 'worker',
    isCompact(place) ? 'compact' : '',
    place.brief ? 'brief' : '',
    place.narrow ? 'spine' : '',
    present && !place.aside ? node.status : 'absent',
    place.aside ? 'aside' : '',
    node && isUnfinished(node) ? 'unfinished' : '',
    present && !node.schedulable ? 'cordon' : '',
    node?.powered === false ? 'off' : '',
    selected ? 'sel' : '',
    isSubject ? 'subject' : '',
  ];
  return (
    <li
      {...lookOf(
        'node',
        isLost ? 'notReady' : present && !node.schedulable ? 'cordoned' : undefined,
        classes.join(' '),
      )}
      data-id={`Node/${name}`}
      aria-label={t('nodeItem', { name, status: place.aside ? t('aside') : status })}
    >
      <MachineHead name={name} box={head} part={controlPlane ? 'ControlPlaneNode' : 'Node'} />
      {controlPlane && <Components {...data} stations={stations} />}
      <Agents place={place} l={l} stations={stations} />
      {meters && !place.aside && <Meters node={name} box={meters} />}
      {meters && !place.aside && !l.apiOnly && <Cni node={name} box={stations['cni']!} />}
      <Pods {...data} water={water} />
    </li>
  );
});
