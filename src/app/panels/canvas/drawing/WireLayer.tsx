import { memo } from 'react';
import type { Layout } from '../../../base/graph/layout.ts';
import type { Line } from '../../../base/graph/lines.ts';
import { wires } from '../../../base/graph/lines.ts';
import { isFolded } from '../../../base/graph/stations.ts';
import { isAgentDrawn } from './isAgentDrawn.ts';
import { EXPECTED_MACHINE, type MapFacts } from '../facts/readMap.ts';

const AGENTS = ['kubelet', 'kube-proxy'];

/** The components that a real control-plane node may lack. */
const OPTIONAL = ['etcd', 'kube-scheduler', 'kube-controller-manager'];

/** Returns the ids of the stations that have no spur, separated by spaces. */
export function unconnected({ machines, unwired }: MapFacts, layout: Layout): string {
  const binaries = layout.apiOnly ? [...AGENTS, ...OPTIONAL] : AGENTS;
  const missing = [...layout.places.keys()].flatMap((name) =>
    binaries.flatMap((binary) => {
      const id = `${name}/${binary}`;
      return isAgentDrawn(machines[name] ?? EXPECTED_MACHINE, binary, isFolded(layout, id))
        ? []
        : id;
    }),
  );
  return [...missing, ...unwired].join(' ');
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

interface Props {
  readonly layout: Layout;
  /** The result of `unconnected`. As a text, an equal list draws nothing. */
  readonly without: string;
}

/** The three lines of the map, below and above the cards, from pure geometry. */
export const WireLayer = memo(function WireLayer({ layout, without }: Props) {
  const ids = new Set(without.split(' '));
  const w = wires(layout, (id) => !ids.has(id));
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
