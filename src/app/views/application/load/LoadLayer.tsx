import { use, useMemo } from 'react';
import { routePathData, routeThrough } from '../../../base/graph/route.ts';
import { DiagramActivity, LiveParts } from '../diagram/Activity.ts';
import type { Places } from '../Places.ts';
import type { Strand } from '../../../panels/canvas/drops/Strand.ts';
import { strandsOf } from './strands.ts';
import './load.css';

const DROP_PX = 6;
const CROSS_RADIUS = 11;

function Ribbon({ points, width, apart, phase, failing }: Strand) {
  const path = routePathData(routeThrough('data', points));
  return (
    <g style={{ color: `color-mix(in srgb, var(--fail) ${100 * failing}%, var(--data))` }}>
      <path d={path} className="load-ribbon" strokeWidth={width} />
      <path
        d={path}
        stroke="currentColor"
        strokeLinecap="round"
        strokeWidth={Math.min(DROP_PX, width + 2)}
        strokeDasharray={`0 ${apart}`}
        strokeDashoffset={apart * phase}
      />
    </g>
  );
}

/** The loads at rest. A canvas would be blank in a handout or a thumbnail. */
function StillRibbons({ strands }: { readonly strands: readonly Strand[] }) {
  return (
    <svg className="load-still overlay" data-id="stream" aria-hidden="true">
      {strands.map((strand) => (
        <Ribbon key={strand.id} {...strand} />
      ))}
      {strands.map(
        ({ id, cross }) =>
          cross && (
            <g key={id} className="load-cross" transform={`translate(${cross.join(' ')})`}>
              <circle r={CROSS_RADIUS} />
              <path d="M-4 -4L4 4M-4 4L4 -4" />
            </g>
          ),
      )}
    </svg>
  );
}

/** The loads over the diagram's wires. */
export function LoadLayer({ places }: { readonly places: Places }) {
  const { flows, namespaces } = use(DiagramActivity);
  const { Ribbons = StillRibbons } = use(LiveParts);
  const strands = useMemo(
    () => (flows.length > 0 ? strandsOf(flows, places, { namespaces }) : []),
    [flows, places, namespaces],
  );
  return strands.length > 0 && <Ribbons {...{ strands, places }} />;
}
