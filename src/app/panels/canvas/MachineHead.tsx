import { useTranslation } from 'react-i18next';
import type { NodeRow } from '../../../protocol/rows.ts';
import type { Rect } from '../../base/kit/geometry.ts';
import { rectStyle } from '../../base/kit/geometry.ts';
import { Mark } from '../../base/kit/Mark.tsx';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { can } from '../../base/stores/realStore.ts';
import { select, useView } from '../../base/stores/viewStore.ts';
import { nodeMark } from './nodeStatus.ts';
import { Version } from './Version.tsx';
import { useTime } from '../../base/stores/timeStore.ts';

/** Renders the age of a kubelet's Lease. */
function Reported({ at }: { at: number }) {
  const { t } = useTranslation('canvas');
  const seconds = useTime((s) => Math.max(0, Math.round((s.now - at) / 1e6)));
  return <span className="reported">{t('reported', { seconds })}</span>;
}

/** Renders what is wrong with a node in one word, or else with Details its address. */
function Note({ node }: { node: NodeRow }) {
  const { t } = useTranslation('canvas');
  const details = useView((s) => s.details);
  if (node.isUnseen) return null;
  if (!node.powered) return <span className="note-word fail">{t('poweredOff')}</span>;
  if (node.prepared) return details && <span className="ip">{node.ip}</span>;
  if (node.status === 'NotReady' || node.status === 'Unknown') {
    return <span className="note-word fail">NotReady</span>;
  }
  if (!node.schedulable) return <span className="note-word">{t('cordoned')}</span>;
  if (node.pressure.length > 0) return <span className="note-word wait">{node.pressure[0]}</span>;
  if (node.reportedAt !== undefined && !details) return <Reported at={node.reportedAt} />;
  return details && <span className="ip">{node.ip}</span>;
}

/** Name and state of a machine. Choosing it opens the Node in the inspector. */
export function MachineHead({ name, box, part }: { name: string; box: Rect; part: string }) {
  const { t } = useTranslation('canvas');
  const node = useCluster((s) => s.nodes[name]);
  const present = node && node.status !== 'Absent' && !node.prepared;
  return (
    <button
      type="button"
      className="hh nopan"
      style={rectStyle(box)}
      data-part={part}
      tabIndex={-1}
      title={can('change') ? t('menu.hint') : name}
      onClick={() => select(`Node/${name}`)}
    >
      <Mark name={present ? nodeMark(node) : 'c-stand'} size={15} />
      <b className="cut">{name}</b>
      {present && <Version of={node.version} />}
      {node && node.pressure.length > 0 && (
        <span className="pressure" title={node.pressure.join(', ')}>
          <Mark name="n-pressure" />
        </span>
      )}
      {node && <Note node={node} />}
    </button>
  );
}
