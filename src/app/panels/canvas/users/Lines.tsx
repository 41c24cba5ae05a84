import { lineThrough } from '../../../base/kit/geometry.ts';
import { API_Y, LINE_H } from './layoutGrid.ts';
import type { NodeParts } from './layoutNodes.ts';
import type { Ribbon } from './layoutStreams.ts';
import type { UsersLayout } from './layoutUsers.ts';

/** A node's wires to the API, and the arrow from its kube-proxy or eBPF agent to the rules that it writes. */
function Wires({ column, pills, note }: NodeParts) {
  const { box, isWide, isProxied, nodes } = column;
  const ends = pills.length > 0 ? pills.map((pill) => pill.box) : [note?.box ?? box];
  const isCut = nodes.every(({ row, kubelet }) => !row.powered || kubelet === 'down');
  const [x, y] = [box.x + box.w - 7, box.y + box.h - LINE_H / 2 - 1];
  const writes = isWide && !isProxied && pills.length > 1;
  return (
    <g className={isCut ? 'users-wire cut' : 'users-wire'}>
      <path d={ends.map((end) => `M${end.x + end.w / 2} ${API_Y}V${end.y}`).join('')} />
      {writes && <path className="writes" d={`M${x} ${box.y}V${y}`} />}
      {writes && <path className="tip" d={`M${x - 3} ${y - 4}l3 4 3 -4`} />}
    </g>
  );
}

const lookOf = ({ failing, isPale }: Ribbon): string => (failing ? 'fails' : isPale ? 'pale' : '');

interface Props {
  readonly layout: UsersLayout;
  readonly isApiDown: boolean;
  /** Without them, a canvas above has the moving dots. */
  readonly hasDots: boolean;
}

/** The wires and the streams. */
export function Lines({ layout: { grid, nodes, ribbons, arrows }, isApiDown, hasDots }: Props) {
  return (
    <svg className="users-lines" width={grid.width} height={grid.height} aria-hidden="true">
      {grid.hasApiLine && (
        <g data-down={isApiDown || undefined}>
          <path
            className="users-wire trunk"
            d={`M${grid.band.x + 8} ${API_Y}h${grid.band.w - 16}`}
          />
          {nodes.map((parts) => (
            <Wires key={parts.column.box.x} {...parts} />
          ))}
        </g>
      )}
      <g data-id="streams">
        {ribbons.map((ribbon) => {
          const { id, points, width, apart, phase } = ribbon;
          const d = lineThrough(points);
          return (
            <g key={id} className={`users-stream ${lookOf(ribbon)}`}>
              <path d={d} strokeWidth={width} />
              {hasDots && (
                <path
                  className="dots"
                  d={d}
                  strokeDasharray={`0 ${apart}`}
                  strokeDashoffset={apart * phase}
                />
              )}
            </g>
          );
        })}
      </g>
      <path className="users-arrows" d={arrows.map(([x, y]) => `M${x} ${y}l7 8h-14z`).join('')} />
    </svg>
  );
}
