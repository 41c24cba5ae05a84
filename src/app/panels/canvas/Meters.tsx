import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import type { Rect } from '../../base/kit/geometry.ts';
import { rectStyle } from '../../base/kit/geometry.ts';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { useView } from '../../base/stores/viewStore.ts';
import { can } from '../../base/stores/realStore.ts';
import { percentRequested } from './nodeStatus.ts';
import { usePods } from './usePods.ts';

const MIB = 1024 * 1024;

/** Returns the total requests of a node's unfinished Pods, and the selected Pod's share. */
function useRequests(node: string) {
  const pods = usePods(node);
  const own = useView((s) => pods.find((p) => p.uid === s.selected));
  const row = useCluster((s) => s.nodes[node]);
  return useMemo(() => {
    let cpu = 0;
    let memory = 0;
    for (const p of pods) {
      if (p.class === 'finished') continue;
      cpu += p.milliCPU;
      memory += p.memory;
    }
    const mine = { ownCpu: own?.milliCPU ?? 0, ownMemory: own?.memory ?? 0 };
    return { cpu, memory, milliCPU: row?.milliCPU ?? 0, bytes: row?.memory ?? 0, ...mine };
  }, [pods, own, row]);
}

interface MeterProps {
  readonly label: string;
  readonly title: string;
  readonly used: number;
  readonly own: number;
  readonly all: number;
}

function Meter({ label, title, used, own, all }: MeterProps) {
  const percent = percentRequested(used, all);
  const mine = percentRequested(own, all);
  return (
    <span title={title}>
      {label} {percent} %
      <span className={`meter ${percent >= 90 ? 'full' : ''}`}>
        <i style={{ width: `${Math.min(percent, 100) - mine}%` }} />
        {mine > 0 && <i className="own" style={{ width: `${mine}%` }} />}
      </span>
    </span>
  );
}

/** The width that the longer labels need, px. */
const SPELT_FROM = 270;

/** Renders a node's requested against allocatable CPU and memory, as the scheduler counts. */
export function Meters({ node, box }: { node: string; box: Rect }) {
  const { t } = useTranslation('canvas');
  const r = useRequests(node);
  const mib = (n: number): string => `${Math.round(n / MIB)}Mi`;
  // On a real cluster a bare percentage is taken for usage.
  const isSpelt = !can('seeInside') && box.w >= SPELT_FROM;
  const labelOf = (what: string): string => (isSpelt ? t('requestedOf', { what }) : what);
  return (
    <div className="meters" style={rectStyle(box)} data-usage={node}>
      <Meter
        label={labelOf('CPU')}
        title={t('requested', { used: `${r.cpu}m`, all: `${r.milliCPU}m` })}
        used={r.cpu}
        own={r.ownCpu}
        all={r.milliCPU}
      />
      <Meter
        label={labelOf(t('memory'))}
        title={t('requested', { used: mib(r.memory), all: mib(r.bytes) })}
        used={r.memory}
        own={r.ownMemory}
        all={r.bytes}
      />
    </div>
  );
}
