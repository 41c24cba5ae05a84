import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { NodeRow } from '../../../protocol/rows.ts';
import { lacksNode } from '../../base/graph/joining.ts';
import type { Place } from '../../base/graph/layout.ts';
import type { Interior } from '../../base/graph/stations.ts';
import { rectStyle } from '../../base/kit/geometry.ts';
import { Mark } from '../../base/kit/Mark.tsx';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { can } from '../../base/stores/permissions.ts';
import { select, useView } from '../../base/stores/viewStore.ts';
import { nodeMark } from './nodeStatus.ts';
import { Version } from './Version.tsx';
import { useTime } from '../../base/stores/timeStore.ts';
import { MapButton } from './MapButton.tsx';

/** Renders the age of a kubelet's Lease. */
function Reported({ at }: { at: number }) {
  const { t } = useTranslation('canvas');
  const seconds = useTime((s) => Math.max(0, Math.round((s.now - at) / 1e6)));
  return <span className="reported">{t('reported', { seconds })}</span>;
}

interface Props {
  readonly place: Place;
  readonly parts: Interior;
  /** Its zone, if no tray names it. */
  readonly zone: string | undefined;
  readonly describedBy: string;
  readonly children: ReactNode;
}

/** Renders what is wrong with a node in one word, or else with Details its address. */
function Note({ node, parts, zone }: { node: NodeRow } & Pick<Props, 'parts' | 'zone'>) {
  const { t } = useTranslation('canvas');
  const details = useView((s) => s.details);
  const isNoNode = useCluster((s) => lacksNode(s, node.name));
  if (node.isUnseen) return null;
  if (isNoNode) return <span className="note-word wait">{t('noNode')}</span>;
  if (!node.powered) return <span className="note-word fail">{t('poweredOff')}</span>;
  if (node.prepared) return details && <span className="ip">{node.ip}</span>;
  if (node.status === 'NotReady' || node.status === 'Unknown') {
    return <span className="note-word fail">NotReady</span>;
  }
  if (!node.schedulable && !parts.lids) return <span className="note-word">{t('cordoned')}</span>;
  if (node.pressure.length > 0) return <span className="note-word wait">{node.pressure[0]}</span>;
  if (parts.tag === 'head' && node.labels.length > 0) return null;
  if (zone && !details)
    return (
      <span translate="no" className="note-word" title={zone}>
        {zone}
      </span>
    );
  if (node.reportedAt !== undefined && !details) return <Reported at={node.reportedAt} />;
  return details && <span className="ip">{node.ip}</span>;
}

/** Name and state of a machine. Choosing it opens the Node in the inspector. */
export function MachineHead({ place, parts, zone, describedBy, children }: Props) {
  const { name, controlPlane } = place;
  const { t } = useTranslation('canvas');
  const node = useCluster((s) => s.nodes[name]);
  const present = node && node.status !== 'Absent' && !node.prepared;
  return (
    <MapButton
      className="hh"
      style={rectStyle(parts.head)}
      data-part={controlPlane ? 'ControlPlaneNode' : 'Node'}
      aria-describedby={describedBy}
      title={can('change') ? `${name}\n${t('menu.hint')}` : name}
      onClick={() => select(`Node/${name}`)}
    >
      <Mark name={present ? nodeMark(node) : 'c-stand'} size={15} />
      <b translate="no" className="cut">
        {name}
      </b>
      {present && <Version of={node.version} />}
      {node && node.pressure.length > 0 && (
        <span className="pressure" title={node.pressure.join(', ')}>
          <Mark name="n-pressure" />
        </span>
      )}
      {children}
      {node && <Note node={node} parts={parts} zone={zone} />}
    </MapButton>
  );
}
