import { overlaps, type Rect } from '../../app/base/kit/geometry.ts';
import { segmentsOf } from '../../app/base/kit/polyline.ts';
import { sumOf } from '../../app/base/kit/sumOf.ts';
import { type Label, widthOf } from '../../app/panels/canvas/users/label.ts';
import { zoneLabel } from '../../app/panels/canvas/users/layoutNodes.ts';
import type { UsersLayout } from '../../app/panels/canvas/users/layoutUsers.ts';

function labelsOf({ grid, nodes, cells, users, balancer, cross }: UsersLayout): Label[] {
  const all = [
    users,
    balancer,
    cross?.label,
    ...grid.zones.map(zoneLabel),
    ...nodes.flatMap((n) => [n.head, n.note, n.more, n.cross?.label, ...n.pills, ...n.letters]),
    ...cells.flatMap(({ card, cross: own }) => [
      card && { text: card.text + card.figure, box: card.box },
      own?.label,
    ]),
  ];
  return all.filter((label) => label !== undefined);
}

/** A stream may touch what it starts at or leads to. */
const inset = ({ x, y, w, h }: Rect, by: number): Rect => ({
  x: x + by,
  y: y + by,
  w: w - 2 * by,
  h: h - 2 * by,
});

/** Returns what is wrong with a layout of the map with users. */
export function usersMapFaults(layout: UsersLayout): string[] {
  const { grid, cells, ribbons } = layout;
  const labels = labelsOf(layout);
  const stretches = ribbons.flatMap(({ points }) => segmentsOf(points));
  const ofLabels = labels.flatMap(({ text, box }, i) => [
    widthOf(text) > box.w && `${text} is cut`,
    text.includes('…') && `${text} is shortened`,
    (box.x < 0 || box.y < 0 || box.x + box.w > grid.width || box.y + box.h > grid.height) &&
      `${text} is outside`,
    ...labels
      .slice(0, i)
      .map((other) => overlaps(box, other.box) && `${text} covers ${other.text}`),
    // A userspace kube-proxy is a part of the way.
    text !== 'kube-proxy' &&
      stretches.some((stretch) => overlaps(inset(box, 1), stretch)) &&
      `a stream crosses ${text}`,
  ]);
  const ofRows = grid.rows.map((row) => {
    const own = cells.filter((cell) => cell.row === row && cell.calls > 0);
    const sum = sumOf(own.map(({ percent }) => percent));
    return own.length > 0 && sum !== 100 && `the shares of ${row.workload.key} are ${sum}%`;
  });
  return [...ofLabels, ...ofRows].filter((fault) => fault !== false);
}
