import { memo, useMemo } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { unwired } from '../../base/graph/joining.ts';
import type { Layout } from '../../base/graph/layout.ts';
import type { Line, Wires } from '../../base/graph/lines.ts';
import { wires } from '../../base/graph/lines.ts';
import { isFolded } from '../../base/graph/stations.ts';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { isAgentDrawn } from './isAgentDrawn.ts';

const AGENTS = ['kubelet', 'kube-proxy'];

/** The components that a real control-plane node may lack. */
const OPTIONAL = ['etcd', 'kube-scheduler', 'kube-controller-manager'];

/** Returns the agents that may have a spur, and for each whether it is folded. */
function agentsIn(layout: Layout): readonly (readonly [id: string, folded: boolean])[] {
  const binaries = layout.apiOnly ? [...AGENTS, ...OPTIONAL] : AGENTS;
  const ids = [...layout.places.keys()].flatMap((name) => binaries.map((b) => `${name}/${b}`));
  return ids.map((id) => [id, isFolded(layout, id)]);
}

function LineShape({ line }: { line: Line }) {
  const { kind, weight, d } = line;
  if (kind === 'raft') {
    return (
      <g className="w-raft">
        <path className="outer" d={d} />
        <path className="core" d={d} />
      </g>
    );
  }
  if (kind === 'data' && weight === 'trunk') {
    return (
      <g className="w-data">
        <path className="ribbon" d={d} />
        <path className="studs" d={d} />
      </g>
    );
  }
  return <path className={`${weight} w-${kind}`} d={d} />;
}

function Layer({ layout, lines, name }: { layout: Layout; lines: readonly Line[]; name: string }) {
  return (
    <svg className={`wires ${name}`} width={layout.width} height={layout.height} aria-hidden="true">
      {lines.map((line) => (
        <LineShape key={line.kind + line.d} line={line} />
      ))}
    </svg>
  );
}

/** The three lines of the map, below and above the cards, from pure geometry. */
export const WireLayer = memo(function WireLayer({ layout }: { layout: Layout }) {
  const agents = useMemo(() => agentsIn(layout), [layout]);
  const ids = useCluster(
    useShallow((s) => [
      ...agents.filter(([id, folded]) => !isAgentDrawn(s, id, folded)).map(([id]) => id),
      ...unwired(s),
    ]),
  );
  const w: Wires = useMemo(() => {
    const without = new Set(ids);
    return wires(layout, (id) => !without.has(id));
  }, [layout, ids]);
  return (
    <>
      <Layer layout={layout} lines={w.under} name="under" />
      <Layer layout={layout} lines={w.over} name="over" />
      <svg className="wires stops" width={layout.width} height={layout.height} aria-hidden="true">
        {w.stops.map((s) => (
          <circle
            key={`${s.kind}${s.x} ${s.y}`}
            className={`stop w-${s.kind}`}
            cx={s.x}
            cy={s.y}
            r={layout.narrow || layout.packing ? 4.5 : 6}
          />
        ))}
      </svg>
    </>
  );
});
