import { routePathData, routeThrough } from '../../../base/graph/route.ts';
import type { Strand } from './strands.ts';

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

/** The loads on a slide. The page's canvas would be blank in a handout or a thumbnail. */
export function StillRibbons({ strands }: { readonly strands: readonly Strand[] }) {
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
