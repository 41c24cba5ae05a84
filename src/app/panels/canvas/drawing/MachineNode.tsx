import { type ReactNode, useId } from 'react';
import { useTranslation } from 'react-i18next';
import type { Rect } from '../../../base/kit/geometry.ts';
import { rectStyle } from '../../../base/kit/geometry.ts';
import { nodeModel } from '../../../base/draw/nodeModel.ts';
import { TALL_DISK_H } from '../../../base/graph/divideTank.ts';
import { lookOf } from '../../../base/draw/things.ts';
import { isUnfinished } from '../../../base/graph/joining.ts';
import type { Interior } from '../../../base/graph/stations.ts';
import { interiorOf } from '../../../base/graph/stations.ts';
import { Agents } from './Agents.tsx';
import { MachineHead } from './MachineHead.tsx';
import { NodeRequests } from './NodeRequests.tsx';
import { nodeStatus } from '../nodeStatus.ts';
import { PodList } from './PodList.tsx';
import { StationBox } from './StationBox.tsx';
import { Water } from './Water.tsx';
import { MapButton } from './MapButton.tsx';
import { Countdown, Fittings } from './lateParts.ts';
import type { MachineProps } from './MachineProps.ts';

const COMPONENTS = ['etcd', 'kube-scheduler', 'kube-controller-manager', 'kube-apiserver'];

function Components({
  machine,
  common,
  card,
  layout,
  stations,
}: MachineProps & Pick<Interior, 'stations'>) {
  const { t } = useTranslation('canvas');
  const { up, quorum } = common.quorum;
  // The API shows only the programs that exist.
  const binaries = COMPONENTS.filter((binary) => !layout.apiOnly || binary in machine.programs);
  return (
    <ul className="comps" aria-label={t('componentsOf', { node: card.name })}>
      {binaries.map((binary) => (
        <StationBox
          key={binary}
          machine={card.name}
          binary={binary}
          program={machine.programs[binary]}
          isSelected={machine.selected === `${card.name}/${binary}`}
          lacksQuorum={binary === 'etcd' && up < quorum}
          hasMenu={!layout.apiOnly}
          box={stations[binary]!}
          counters={layout.details && !card.brief && !layout.apiOnly}
        />
      ))}
    </ul>
  );
}

function Cni({ node, cidr, box }: { node: string; cidr: string; box: Rect }) {
  const id = `${node}/cni`;
  return (
    <span className="port b-cni" style={rectStyle(box)} data-id={id} data-actor={id}>
      <MapButton data-part="cni">CNI {cidr}</MapButton>
    </span>
  );
}

interface Props extends MachineProps {
  /** Its position among all machines. */
  readonly index: number;
  readonly hasCountdown: boolean;
  /** A control beside its name. */
  readonly button?: ReactNode;
  /** What a worker has in place of its tank, if the layout has no room for one. */
  readonly tiles?: ReactNode;
}

/** A machine: one node of the diagram. */
export function MachineNode({ index, hasCountdown, button, tiles, ...props }: Props) {
  const { t } = useTranslation('canvas');
  const { machine, common, card, layout } = props;
  const { node, volumes } = machine;
  const { name, controlPlane } = card;
  const parts = interiorOf(card, layout);
  const { cells, water, floor, stations } = parts;
  const stateId = useId();
  const factsId = useId();
  const present = node !== undefined && node.status !== 'Absent';
  const absence = machine.lacksNode ? 'noNode' : 'booting';
  const status = node?.isUnseen ? t('unseen') : present ? nodeStatus(node) : t(absence);
  const isLost = node?.powered === false || (present && !card.aside && node.status !== 'Ready');
  // `kubectl get nodes` prints neither, and either can be the cause that a lesson asks for.
  const withheld = common.hidesCauses && { labels: [], taints: [] };
  // A countdown would tell a lesson's cause.
  const wait = withheld ? undefined : node?.wait;
  const model = present && !card.aside ? { ...nodeModel(node), ...withheld } : undefined;
  const fittings = model &&
    (model.isCordoned || model.labels.length + model.taints.length + volumes.length > 0) && {
      node: model,
      machine,
      parts,
    };
  const isTile = !controlPlane && layout.level !== 'card';
  const hasTank = water.h > 0 && !card.aside && !isTile;
  const classes = [
    'host',
    layout.level,
    controlPlane ? 'master' : 'worker',
    card.compact ? 'compact' : '',
    card.brief ? 'brief' : '',
    card.narrow ? 'spine' : '',
    present && !card.aside ? node.status : 'absent',
    card.aside ? 'aside' : '',
    node && isUnfinished(node) ? 'unfinished' : '',
    present && !node.schedulable ? 'cordon' : '',
    parts.lids ? 'lidded' : '',
    node?.powered === false ? 'off' : '',
    machine.selected === `Node/${name}` ? 'sel' : '',
    machine.isAtFault ? 'subject' : '',
  ];
  return (
    <li
      {...lookOf('node', isLost ? 'notReady' : model?.state, classes.join(' '))}
      data-id={`Node/${name}`}
      data-packing={controlPlane ? undefined : layout.packing}
      aria-label={t('nodeItem', { name, status: card.aside ? t('aside') : status })}
    >
      <MachineHead {...props} parts={parts} describedBy={`${stateId} ${factsId}`}>
        {fittings && <Fittings {...fittings} inHead />}
      </MachineHead>
      {model && !controlPlane && button}
      {controlPlane && <Components {...props} stations={stations} />}
      <Agents {...props} stations={stations} />
      {stations['cni']!.w > 0 && !card.aside && (
        <Cni node={name} cidr={node?.podCIDR ?? ''} box={stations['cni']!} />
      )}
      {isTile && !card.aside && tiles}
      {hasTank && !layout.apiOnly && (
        <Water box={water} floorHeight={floor?.h ?? 0} index={index} />
      )}
      {hasTank && (
        <PodList
          {...props}
          water={water}
          volume={floor?.h === TALL_DISK_H ? volumes[0] : undefined}
        />
      )}
      {wait && hasCountdown && <Countdown wait={wait} cells={hasTank ? cells : undefined} />}
      <div className="tank-facts" id={factsId}>
        <span hidden id={stateId}>
          {status} {node?.zone}
        </span>
        {hasTank && cells && model && model.milliCPU > 0 && (
          <NodeRequests {...props} node={model} box={cells} />
        )}
        {fittings && <Fittings {...fittings} />}
      </div>
    </li>
  );
}
