import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { parseKey } from '../../../../protocol/keys.ts';
import type { KinLine } from '../../../base/graph/kin.ts';
import type { Layout } from '../../../base/graph/layout.ts';
import { pageClock } from '../../../base/kit/pageClock.ts';

interface Drawn {
  readonly line: KinLine;
  readonly d: string;
  /** Where the path leaves the API line. Is undefined when the path runs elsewhere. */
  readonly label: readonly [x: number, y: number] | undefined;
}

const NONE: readonly Drawn[] = [];
const FOLLOW_MS = 500;

function elementOf(root: Element, uid: string): Element | null {
  const id = CSS.escape(uid);
  return root.querySelector(`[data-kin="${id}"], [data-uid="${id}"]`);
}

function scrolledAway(row: Element): boolean {
  const list = row.closest('.shelf > ul')?.getBoundingClientRect();
  const { top, bottom } = row.getBoundingClientRect();
  return list !== undefined && (top + 4 > list.bottom || bottom - 4 < list.top);
}

/** Offsets of a path: below the API line, and to the left of a card. */
const BELOW = 7;
const BESIDE = 5;

/**
 * Returns a line's path: within the shelf, down its left edge; to a Pod, along the API line and
 * down the gap beside its card.
 */
function wayOf(layout: Layout, a: DOMRect, b: DOMRect, to: Element): Pick<Drawn, 'd' | 'label'> {
  const ay = a.y + a.height / 2;
  // A line to a Pod in a later column runs in the gap above its row, not through its neighbours.
  const isBehind =
    to.previousElementSibling?.getBoundingClientRect().y === to.getBoundingClientRect().y;
  const by = isBehind ? b.y - 1.5 : b.y + b.height / 2;
  const out = layout.bands.workers.x + layout.gutter - BESIDE;
  const aboveBand = layout.bands.workers.y - 4;
  if (to.closest('.unplaced')) {
    return {
      d: `M${a.right} ${ay}H${out}V${aboveBand}H${b.x + b.width / 2}V${b.bottom}`,
      label: undefined,
    };
  }
  const place = layout.places.get(
    parseKey(to.closest<HTMLElement>('.host')?.dataset['id'] ?? '').name,
  );
  if (!place) return { d: `M${a.left} ${ay}h-2V${by}H${b.left}`, label: undefined };
  const x = place.x - BESIDE;
  if (x - a.right < 2 * BESIDE + 6 && !place.controlPlane) {
    return { d: `M${a.right} ${ay}H${x}V${by}H${b.left}`, label: undefined };
  }
  const bus = place.row > 0 ? layout.rows[place.row]!.apiY + BELOW : aboveBand;
  return { d: `M${a.right} ${ay}H${out}V${bus}H${x}V${by}H${b.left}`, label: [x, bus] };
}

/** Rectangles in the diagram's own pixels. */
function measure(layout: Layout, root: Element, lines: readonly KinLine[]): readonly Drawn[] {
  const origin = root.getBoundingClientRect();
  const zoom = origin.width / Number.parseFloat(getComputedStyle(root).width) || 1;
  const rect = (el: Element): DOMRect => {
    const r = el.getBoundingClientRect();
    const x = (r.x - origin.x) / zoom;
    return new DOMRect(x, (r.y - origin.y) / zoom, r.width / zoom, r.height / zoom);
  };
  const drawn: Drawn[] = [];
  for (const line of lines) {
    const from = elementOf(root, line.from);
    const to = elementOf(root, line.to);
    if (!from || !to || scrolledAway(from) || scrolledAway(to)) continue;
    const a = rect(from);
    drawn.push({ line, ...wayOf(layout, a, rect(to), to) });
  }
  return lines.length === 0 ? NONE : drawn;
}

interface Props {
  readonly lines: readonly KinLine[];
  readonly layout: Layout;
  /** The element that holds the map. */
  readonly root: Element | null;
}

function useDrawn({ lines, layout, root }: Props): readonly Drawn[] {
  const [drawn, setDrawn] = useState<readonly Drawn[]>(NONE);
  useEffect(() => {
    if (!root || lines.length === 0) return;
    let kin: readonly Element[] = [];
    const update = (): void => {
      const next = measure(layout, root, lines);
      setDrawn((old) =>
        old.length === next.length &&
        old.every((x, i) => x.d === next[i]!.d && x.line === next[i]!.line)
          ? old
          : next,
      );
    };
    // Rows move when other Pods come, go or change their height.
    const stop = pageClock.every(FOLLOW_MS, update);
    const asked = requestAnimationFrame(() => {
      update();
      kin = lines.flatMap((x) => elementOf(root, x.to) ?? []);
      for (const el of kin) el.classList.add('kin');
    });
    return () => {
      cancelAnimationFrame(asked);
      stop();
      for (const el of kin) el.classList.remove('kin');
    };
  }, [root, lines, layout]);
  return drawn.filter((x) => lines.includes(x.line));
}

/** Renders dotted owner and selector lines. */
export function KinLines(props: Props) {
  const { t } = useTranslation('canvas');
  const { lines, layout } = props;
  const drawn = useDrawn(props);
  if (drawn.length === 0) return null;
  const counts = new Map<string, { n: number; at: Drawn['label']; why: KinLine['why'] }>();
  const labels = new Map(drawn.map((x) => [x.line, x.label]));
  for (const line of lines) {
    const key = `${line.from} ${line.why}`;
    const known = counts.get(key);
    counts.set(key, { n: (known?.n ?? 0) + 1, at: known?.at ?? labels.get(line), why: line.why });
  }
  return (
    <>
      <svg
        className="wires kinlines"
        width={layout.width}
        height={layout.height}
        aria-hidden="true"
      >
        {drawn.map((x) => (
          <path key={`${x.line.from}${x.line.to}`} className={x.line.why} d={x.d} />
        ))}
      </svg>
      {[...counts].map(
        ([key, { n, at, why }]) =>
          at && (
            <span
              key={key}
              className="kinlabel"
              style={{ left: at[0], top: at[1] }}
              aria-hidden="true"
            >
              {t(why)} {n}
            </span>
          ),
      )}
    </>
  );
}
