import { type ReactNode, use } from 'react';
import { useTranslation } from 'react-i18next';
import type { NodeRow } from '../../../../protocol/rows.ts';
import type { Interior } from '../../../base/graph/stations.ts';
import { rectStyle } from '../../../base/kit/geometry.ts';
import { Mark } from '../../../base/kit/Mark.tsx';
import { nodeMark } from '../nodeStatus.ts';
import { Version } from './Version.tsx';
import { MapButton } from './MapButton.tsx';
import { useAtTime } from './MapClock.ts';
import { MapControls } from './MapControls.ts';
import type { MachineProps } from './MachineProps.ts';

/** Renders the age of a kubelet's Lease. */
function Reported({ at }: { at: number }) {
  const { t } = useTranslation('canvas');
  const seconds = useAtTime((now) => Math.max(0, Math.round((now - at) / 1e6)));
  return <span className="reported">{t('reported', { seconds })}</span>;
}

interface Props extends MachineProps {
  readonly parts: Interior;
  readonly describedBy: string;
  readonly children: ReactNode;
}

/** Renders what is wrong with a node in one word, or else with Details its address. */
function Note({ node, machine, card, layout, parts }: Props & { node: NodeRow }) {
  const { t } = useTranslation('canvas');
  const { details } = layout;
  const zone = layout.trays.length === 0 ? card.zone : '';
  if (node.isUnseen) return null;
  if (machine.lacksNode) return <span className="note-word wait">{t('noNode')}</span>;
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
export function MachineHead(props: Props) {
  const {
    machine: { node },
    common,
    card,
    layout,
    parts,
    describedBy,
    children,
  } = props;
  const { name, controlPlane } = card;
  const { t } = useTranslation('canvas');
  const controls = use(MapControls);
  const present = node && node.status !== 'Absent' && !node.prepared;
  return (
    <MapButton
      className="hh"
      style={rectStyle(parts.head)}
      data-part={controlPlane ? 'ControlPlaneNode' : 'Node'}
      aria-describedby={describedBy}
      title={controls && !layout.apiOnly ? `${name}\n${t('menu.hint')}` : name}
      onClick={() => controls?.select(`Node/${name}`)}
    >
      <Mark name={present ? nodeMark(node) : 'c-stand'} size={15} />
      <b translate="no" className="cut">
        {name}
      </b>
      {present && <Version of={node.version} newest={common.newestVersion} />}
      {node && node.pressure.length > 0 && (
        <span className="pressure" title={node.pressure.join(', ')}>
          <Mark name="n-pressure" />
        </span>
      )}
      {children}
      {node && <Note {...props} node={node} />}
    </MapButton>
  );
}
