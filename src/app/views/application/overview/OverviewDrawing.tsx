import type { CSSProperties } from 'react';
import { rectStyle } from '../../../base/kit/geometry.ts';
import { namespaceKey } from '../diagram/layout/keys.ts';
import { CallLines, type DrawnLine } from './CallLines.tsx';
import { type CardAttention, CardView } from './CardView.tsx';
import type { Face } from './faces.ts';
import { fitsKind, hubsOf } from './labels.ts';
import { hasLine } from './layout/Shape.ts';
import { lineOf } from './lines.ts';
import { scaledPoints, scaledRect } from './overviewPlaces.ts';
import { facesInOrder, type Overview } from './Overview.ts';

/** The browser's wire begins this far above the drawing, so that it reaches a centered one, px. */
const LEAD_IN = 600;

interface Props {
  readonly overview: Overview;
  readonly attention: CardAttention;
}

/** The name of a region. A press folds its Namespace. */
function RegionName({
  name,
  hasKind,
  attention,
  ...place
}: {
  name: string;
  hasKind: boolean;
  attention: CardAttention;
  style?: CSSProperties;
}) {
  const key = namespaceKey(name);
  return (
    <div
      className="ov-region-name"
      role="treeitem"
      tabIndex={key === attention.current ? 0 : -1}
      aria-label={`Namespace ${name}`}
      aria-level={1}
      aria-selected={false}
      aria-expanded
      data-thing={key}
      data-id={key}
      translate="no"
      {...place}
    >
      {hasKind && 'Namespace '}
      <b>{name}</b>
    </div>
  );
}

function linesOf(
  { graph, plan, faces }: Overview,
  { chosen = [], path }: CardAttention,
  drawn: readonly Face[],
  size: number,
) {
  const hubs = hubsOf(graph.links);
  const near = new Set(chosen.flatMap((key) => (key && graph.homeOf(key)?.stack.id) || []));
  const drafted = new Set(
    drawn.flatMap(({ card, change }) => (change === 'drafted' ? card.key : [])),
  );
  // A request takes the colors from all that is off its path.
  const hues = new Map(path ? [] : drawn.map(({ card, hue }) => [card.key, hue]));
  return faces.links
    .filter((link) => hasLine(link, hubs) || near.has(hubs.has(link.to) ? link.to : link.from))
    .map((link): DrawnLine => {
      const { pieces, isTurned } = lineOf(plan, graph, link);
      return {
        ...link,
        isTurned,
        hue: hues.get(link.from),
        pieces: pieces.map((piece) => scaledPoints(piece, size)),
        isNear: near.has(link.to) || chosen.includes(link.from),
        isDrafted: drafted.has(link.from) || drafted.has(link.to),
      };
    });
}

/** The cards and calls of an overview, with names of `size` px. Its host gives it a tree. `isBelowBrowser`: the wire leads up to an address bar. */
export function OverviewDrawing({
  overview,
  attention,
  size,
  isBelowBrowser,
}: Props & { readonly size: number; readonly isBelowBrowser?: boolean }) {
  const { plan, graph } = overview;
  const groups = facesInOrder(overview);
  const lines = linesOf(
    overview,
    attention,
    groups.flatMap(({ own }) => own),
    size,
  );
  const hasKind = fitsKind(plan.regions, size);
  const [origin] = plan.origin ? scaledPoints([plan.origin], size) : [];
  return (
    <>
      {plan.regions.map(({ name, box }) => (
        <div
          key={name}
          className="ov-region"
          style={{ ...rectStyle(scaledRect(box, size)), fontSize: size }}
        />
      ))}
      {origin && isBelowBrowser && (
        <svg className="dg-ink ov-lines" style={{ fontSize: size }} aria-hidden="true">
          <g data-look="solid">
            <path className="ov-line" d={`M${origin.join()}v${-LEAD_IN}`} />
          </g>
        </svg>
      )}
      <CallLines
        {...{ lines, size }}
        globe={origin && !isBelowBrowser ? [origin[0], size / 2] : undefined}
      />
      {groups.flatMap(({ name, own }, i) => {
        const label = plan.regions[i]?.label;
        return [
          name && label && (
            <RegionName
              key={name}
              {...{ name, attention }}
              hasKind={hasKind}
              style={
                { ...rectStyle(scaledRect(label, size)), '--name': `${size}px` } as CSSProperties
              }
            />
          ),
          ...own.map((face) => {
            const { key } = face.card;
            const box = scaledRect(plan.cards.get(key)!, size);
            const discY = (plan.stacks.get(graph.homeOf(key)!.stack.id)!.h * size) / 2;
            return (
              <CardView
                key={key}
                {...{ face, attention }}
                place={{ box, size, discY }}
                level={name ? 2 : 1}
              />
            );
          }),
        ];
      })}
    </>
  );
}

/** The same cards as a list, for a phone. Calls are text, and a request has numbered stops. */
export function OverviewList({ overview, attention }: Props) {
  return facesInOrder(overview, false).map(({ name, own }) => (
    <div key={name ?? ''} className="ov-rows" data-region={name === undefined ? undefined : ''}>
      {name && <RegionName {...{ name, attention }} hasKind />}
      {own.map((face) => (
        <CardView
          key={face.card.key}
          face={{ ...face, disc: overview.faces.discOfRow(face.card.key) }}
          attention={attention}
          level={name ? 2 : 1}
        />
      ))}
    </div>
  ));
}
