import { use } from 'react';
import { useTranslation } from 'react-i18next';
import type { ObjectRow, PodRow } from '../../../../protocol/rows.ts';
import type { DrawnDisk, NodeModel } from '../../../base/draw/nodeModel.ts';
import { describeDisk, Disk, LabelTag, Lids, NodeMarks } from '../../../base/draw/nodeParts.tsx';
import type { TankParts } from '../../../base/graph/divideTank.ts';
import { TALL_DISK_H } from '../../../base/graph/divideTank.ts';
import { FITTING_H } from '../../../base/graph/MachineInput.ts';
import type { Rect } from '../../../base/kit/geometry.ts';
import { rectStyle } from '../../../base/kit/geometry.ts';
import { userOf } from '../localDisks.ts';
import { MapButton } from './MapButton.tsx';
import { MapControls } from './MapControls.ts';
import type { MachineFacts } from '../facts/readMap.ts';

interface Props {
  readonly node: NodeModel;
  readonly machine: MachineFacts;
  readonly parts: TankParts;
  /** Draws what belongs beside the node's name, in place of what belongs below it. */
  readonly inHead?: boolean;
}

function diskOf(volume: ObjectRow, pods: readonly PodRow[]): DrawnDisk {
  return { ...volume.disk!, name: volume.name, user: userOf(volume, pods) };
}

function Floor({ machine, box }: Pick<Props, 'machine'> & { box: Rect }) {
  const { t } = useTranslation('canvas');
  const controls = use(MapControls);
  const { volumes } = machine;
  const pods = machine.pods.map(({ row }) => row);
  const disks = volumes.map((volume) => diskOf(volume, pods));
  const texts = disks.map((disk) => describeDisk(disk, t));
  const shown = Math.floor(box.h / FITTING_H);
  return (
    <ul className="tank-part tank-floor" style={rectStyle(box)}>
      {volumes.slice(0, shown).map((volume, i) => (
        <li key={volume.uid} data-id={`disk/${volume.name}`}>
          <MapButton
            aria-label={texts[i]}
            title={texts[i]}
            onClick={() => controls?.openDisk(volume)}
          >
            <Disk disk={disks[i]!} isTall={box.h === TALL_DISK_H} />
          </MapButton>
          {i === shown - 1 && disks.length > shown && (
            <b title={texts.slice(shown).join('\n')}>+{disks.length - shown}</b>
          )}
        </li>
      ))}
    </ul>
  );
}

/** Renders a node's labels, lids and disks in the places that its card has for them. */
export function NodeFittings({ node, machine, parts, inHead }: Props) {
  const { tag, lids, floor } = parts;
  const labels = node.labels.length > 0 && <LabelTag labels={node.labels} />;
  if (inHead) {
    return (
      <>
        <NodeMarks
          taints={lids ? [] : node.taints}
          labels={tag ? [] : node.labels}
          disks={floor ? [] : machine.volumes.map((volume) => diskOf(volume, []))}
        />
        {tag === 'head' && labels}
      </>
    );
  }
  return (
    <>
      {tag && tag !== 'head' && (
        <div className="tank-part" style={rectStyle(tag)}>
          {labels}
        </div>
      )}
      {lids && (
        <div className="tank-part" style={rectStyle(lids)}>
          <Lids node={node} />
        </div>
      )}
      {floor && <Floor machine={machine} box={floor} />}
    </>
  );
}
