import { Pencil } from 'lucide-react';
import type { ComponentType } from 'react';
import { memo, useId } from 'react';
import { useTranslation } from 'react-i18next';
import type { Rect } from '../../base/kit/geometry.ts';
import { rectStyle } from '../../base/kit/geometry.ts';
import { nodeModel } from '../../base/draw/nodeModel.ts';
import { TALL_DISK_H } from '../../base/graph/divideTank.ts';
import { lookOf } from '../../base/draw/things.ts';
import { isUnfinished, lacksNode } from '../../base/graph/joining.ts';
import type { Layout, Place } from '../../base/graph/layout.ts';
import type { Interior } from '../../base/graph/stations.ts';
import { interiorOf } from '../../base/graph/stations.ts';
import { late } from '../../base/kit/late.tsx';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { editNode, useNodeEditor } from '../../base/stores/nodeEditorStore.ts';
import { useCan } from '../../base/stores/permissions.ts';
import { usePlayback } from '../../base/stores/playback.ts';
import { useView } from '../../base/stores/viewStore.ts';
import { Agents } from './Agents.tsx';
import { isFaultOn } from './faultSubject.ts';
import { localVolumes, volumesOn } from './localDisks.ts';
import { MachineHead } from './MachineHead.tsx';
import type { CountdownProps } from './NodeCountdown.tsx';
import type { FittingsProps } from './NodeFittings.tsx';
import { NodeRequests } from './NodeRequests.tsx';
import { nodeStatus } from './nodeStatus.ts';
import { PodList } from './PodList.tsx';
import { StationBox } from './StationBox.tsx';
import { Water } from './Water.tsx';
import { MapButton } from './MapButton.tsx';

const TileBody = late(async () => (await import('./TileBody.tsx')).TileBody);

const COMPONENTS = ['etcd', 'kube-scheduler', 'kube-controller-manager', 'kube-apiserver'];

interface MachineData {
  readonly place: Place;
  readonly layout: Layout;
  /** Its position among all machines. */
  readonly index: number;
  readonly isEditable: boolean;
  /** The live map loads these late. A slide cannot wait for them, because it is copied at once. */
  readonly Fittings: ComponentType<FittingsProps>;
  readonly Countdown: ComponentType<CountdownProps> | undefined;
}

function Components({ place, layout, stations }: MachineData & Pick<Interior, 'stations'>) {
  const { t } = useTranslation('canvas');
  return (
    <ul className="comps" aria-label={t('componentsOf', { node: place.name })}>
      {COMPONENTS.map((binary) => (
        <StationBox
          key={binary}
          machine={place.name}
          binary={binary}
          box={stations[binary]!}
          counters={layout.details && !place.brief && !layout.apiOnly}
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
      <MapButton data-part="cni">CNI {cidr}</MapButton>
    </span>
  );
}

/** Its label leaves out the node's name, by which scripts find the node's own button. */
function EditButton({ name }: { name: string }) {
  const isOpen = useNodeEditor((s) => s.open?.name === name);
  const { t } = useTranslation('canvas');
  return (
    <MapButton
      look="disc"
      icon={Pencil}
      className="edit-node"
      aria-expanded={isOpen}
      data-id={`button/edit-node/${name}`}
      label={t('node.edit')}
      onClick={() => editNode(name)}
    />
  );
}

/** A machine: one node of the diagram. */
export const MachineNode = memo(function MachineNode({ data }: { data: MachineData }) {
  const { t } = useTranslation('canvas');
  const { place, layout, index, isEditable, Fittings, Countdown } = data;
  const { name, controlPlane } = place;
  const parts = interiorOf(place, layout);
  const { cells, water, floor, stations } = parts;
  const stateId = useId();
  const factsId = useId();
  const volumes = volumesOn(name, useCluster(localVolumes));
  const node = useCluster((s) => s.nodes[name]);
  const selected = useView((s) => s.selected === `Node/${name}`);
  const isSubject = usePlayback((p) => isFaultOn(p, name));
  const present = node !== undefined && node.status !== 'Absent';
  const absence = useCluster((s) => (lacksNode(s, name) ? 'noNode' : 'booting'));
  const status = node?.isUnseen ? t('unseen') : present ? nodeStatus(node) : t(absence);
  const isLost = node?.powered === false || (present && !place.aside && node.status !== 'Ready');
  // `kubectl get nodes` prints neither, and either can be the cause that a lesson asks for.
  const withheld = !useCan('seeCauses') && { labels: [], taints: [] };
  // A countdown would tell a lesson's cause.
  const wait = withheld ? undefined : node?.wait;
  const model = present && !place.aside ? { ...nodeModel(node), ...withheld } : undefined;
  const fittings = model &&
    (model.isCordoned || model.labels.length + model.taints.length + volumes.length > 0) && {
      node: model,
      volumes,
      parts,
    };
  const isTile = !controlPlane && layout.level !== 'card';
  const hasTank = water.h > 0 && !place.aside && !isTile;
  const classes = [
    'host',
    layout.level,
    controlPlane ? 'master' : 'worker',
    place.compact ? 'compact' : '',
    place.brief ? 'brief' : '',
    place.narrow ? 'spine' : '',
    present && !place.aside ? node.status : 'absent',
    place.aside ? 'aside' : '',
    node && isUnfinished(node) ? 'unfinished' : '',
    present && !node.schedulable ? 'cordon' : '',
    parts.lids ? 'lidded' : '',
    node?.powered === false ? 'off' : '',
    selected ? 'sel' : '',
    isSubject ? 'subject' : '',
  ];
  return (
    <li
      {...lookOf('node', isLost ? 'notReady' : model?.state, classes.join(' '))}
      data-id={`Node/${name}`}
      data-packing={controlPlane ? undefined : layout.packing}
      aria-label={t('nodeItem', { name, status: place.aside ? t('aside') : status })}
    >
      <MachineHead
        place={place}
        parts={parts}
        zone={layout.trays.length === 0 ? place.zone : ''}
        describedBy={`${stateId} ${factsId}`}
      >
        {fittings && <Fittings {...fittings} inHead />}
      </MachineHead>
      {isEditable && model && !controlPlane && (selected || !isTile) && <EditButton name={name} />}
      {controlPlane && <Components {...data} stations={stations} />}
      <Agents place={place} layout={layout} stations={stations} />
      {stations['cni']!.w > 0 && !place.aside && <Cni node={name} box={stations['cni']!} />}
      {/* The key makes a tile read its Pods again. */}
      {isTile && !place.aside && (
        <TileBody key={String(layout.details)} place={place} layout={layout} />
      )}
      {hasTank && !layout.apiOnly && (
        <Water box={water} floorHeight={floor?.h ?? 0} index={index} />
      )}
      {hasTank && (
        <PodList
          node={name}
          water={water}
          volume={floor?.h === TALL_DISK_H ? volumes[0] : undefined}
          guestsOnly={controlPlane && layout.rows.length > 0}
          details={layout.details}
        />
      )}
      {wait && Countdown && <Countdown wait={wait} cells={hasTank ? cells : undefined} />}
      <div className="tank-facts" id={factsId}>
        <span hidden id={stateId}>
          {status} {node?.zone}
        </span>
        {hasTank && cells && model && model.milliCPU > 0 && (
          <NodeRequests node={model} box={cells} layout={layout} />
        )}
        {fittings && <Fittings {...fittings} />}
      </div>
    </li>
  );
});
