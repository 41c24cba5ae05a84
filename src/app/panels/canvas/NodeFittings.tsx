import { useTranslation } from 'react-i18next';
import type { ObjectRow, PodRow } from '../../../protocol/rows.ts';
import type { DrawnDisk, NodeModel } from '../../base/draw/nodeModel.ts';
import { describeDisk, Disk, LabelTag, Lids, NodeMarks } from '../../base/draw/nodeParts.tsx';
import type { TankParts } from '../../base/graph/divideTank.ts';
import { TALL_DISK_H } from '../../base/graph/divideTank.ts';
import { FITTING_H } from '../../base/graph/MachineInput.ts';
import type { Rect } from '../../base/kit/geometry.ts';
import { rectStyle } from '../../base/kit/geometry.ts';
import { navigate } from '../../base/screen/navigate.ts';
import { can } from '../../base/stores/permissions.ts';
import { select } from '../../base/stores/viewStore.ts';
import { userOf } from './localDisks.ts';
import { MapButton } from './MapButton.tsx';
import { usePods } from './usePods.ts';

export interface FittingsProps {
  readonly node: NodeModel;
  readonly volumes: readonly ObjectRow[];
  readonly parts: TankParts;
  /** Draws what belongs beside the node's name, in place of what belongs below it. */
  readonly inHead?: boolean;
}

function diskOf(volume: ObjectRow, pods: readonly PodRow[]): DrawnDisk {
  return { ...volume.disk!, name: volume.name, user: userOf(volume, pods) };
}

/** Shows where a volume's data lives. Where that picture is not available, it selects the volume. */
function openDisk(uid: string, name: string): void {
  if (!can('seeCauses') || !can('switchViews')) return select(uid);
  navigate({
    view: 'application',
    show: 'storage',
    subject: `PersistentVolume/${name}`,
    select: '',
  });
}

function Floor({ node, volumes, box }: Pick<FittingsProps, 'node' | 'volumes'> & { box: Rect }) {
  const { t } = useTranslation('canvas');
  const pods = usePods(node.name);
  const disks = volumes.map((volume) => diskOf(volume, pods));
  const texts = disks.map((disk) => describeDisk(disk, t));
  const shown = Math.floor(box.h / FITTING_H);
  return (
    <ul className="tank-part tank-floor" style={rectStyle(box)}>
      {volumes.slice(0, shown).map(({ uid, name }, i) => (
        <li key={uid} data-id={`disk/${name}`}>
          <MapButton aria-label={texts[i]} title={texts[i]} onClick={() => openDisk(uid, name)}>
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
export function NodeFittings({ node, volumes, parts, inHead }: FittingsProps) {
  const { tag, lids, floor } = parts;
  const labels = node.labels.length > 0 && <LabelTag labels={node.labels} />;
  if (inHead) {
    return (
      <>
        <NodeMarks
          taints={lids ? [] : node.taints}
          labels={tag ? [] : node.labels}
          disks={floor ? [] : volumes.map((volume) => diskOf(volume, []))}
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
      {floor && <Floor node={node} volumes={volumes} box={floor} />}
    </>
  );
}
