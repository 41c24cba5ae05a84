import type { ComponentType } from 'react';
import type { Layout } from '../../base/graph/layout.ts';
import type { Route } from '../../base/graph/route.ts';
import { routePathData } from '../../base/graph/route.ts';

interface Props {
  readonly layout: Layout;
  readonly routes: readonly Route[];
  readonly hue: string;
  /** Is drawn on each route. */
  readonly Marks?: ComponentType<{ route: Route }>;
}

/** Renders the lines of a highlighted hop, each with a halo. */
export function LitRoutes({ layout, routes, hue, Marks }: Props) {
  return (
    <svg className="wires lit" width={layout.width} height={layout.height} aria-hidden="true">
      {[...new Map(routes.map((route) => [routePathData(route), route]))].map(([d, route]) => (
        <g key={d} className={`w-${hue}`} color={`var(--${hue})`}>
          <path className="halo" d={d} />
          <path className="core" d={d} />
          {Marks && <Marks route={route} />}
        </g>
      ))}
    </svg>
  );
}
