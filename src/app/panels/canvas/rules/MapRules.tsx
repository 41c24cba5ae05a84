import { useCallback, useLayoutEffect, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Ruling } from '../../../../protocol/effects.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import { drawRuling } from '../../../base/draw/rules/drawRuling.ts';
import type { RuleSpot } from '../../../base/draw/rules/placeRules.ts';
import { LABELLED_FROM, type LaidRule, RuleLayer } from '../../../base/draw/rules/RuleLayer.tsx';
import type { Layout } from '../../../base/graph/layout.ts';
import { clamp, overlaps, type Rect, rectAt } from '../../../base/kit/geometry.ts';
import './mapRules.css';

/** What a rule must not cover. It may lie on the lines, and on the water, the system Pods and the lower programs of a node. */
const TAKEN =
  '.host.master, .hh, .pod:not(.gone, .sys), .pod-outline, .more, .who, .band-title > *, .shelf > *, .tank-facts > *, .aside-body > *, .map-changes';
/** The live map keeps no space for rules and can leave them out, so there they cover no label at all. */
const TAKEN_LIVE = `${TAKEN}, .pod.sys, .folded, .port, .runtime, .edit-node, .node-wait, .zone-tray-name, .plate, .cell-legend, .add-node, .station-tag`;
const DOCK_GAP = 4;
const NODE_INSET = 4;
/** A tether leaves a tile this far from its right end, where it crosses the least text. */
const TETHER_INSET = 12;

interface Measured {
  readonly taken: readonly Rect[];
  /** The tiles and the outlines of Pods, by key. */
  readonly pods: ReadonlyMap<string, Rect>;
}

/** Measures the map in its own pixels, because the browser arranges the Pods of a tank. */
function measure(probe: HTMLElement, layout: Layout, selector: string): Measured {
  const map = probe.closest('.still-map, .react-flow')!;
  const origin = probe.getBoundingClientRect();
  const scale = origin.width / layout.width || 1;
  const pods = new Map<string, Rect>();
  const taken = [...map.querySelectorAll<HTMLElement>(selector)].flatMap((element) => {
    const { x, y, width, height } = element.getBoundingClientRect();
    // A new tile grows from its middle.
    const [w, h] = [element.offsetWidth || width / scale, element.offsetHeight || height / scale];
    const [u, v] = [(x + width / 2 - origin.x) / scale, (y + height / 2 - origin.y) / scale];
    const box = rectAt(Math.round(u - w / 2), Math.round(v - h / 2), w, h);
    const key = element.dataset['gone'] ?? element.dataset['id'];
    if (key?.startsWith('Pod/')) pods.set(key, box);
    return w > 0 && h > 0 ? box : [];
  });
  return { taken, pods };
}

/** Returns the key of the Pod that a decision is drawn at, if it is not drawn on nodes. */
function podOf(ruling: Ruling): string | undefined {
  if (ruling.rule === 'priority') return ruling.found.victims[0]?.key;
  return ruling.subject.attempt === 'schedule' ? undefined : ruling.subject.key;
}

/** Connects a Pod with its rule, which has found no space beside it. */
function Tether({ tile, box }: { tile: Rect; box: Rect }) {
  const x = tile.x + tile.w - TETHER_INSET;
  const end = clamp(x, box.x, box.x + box.w);
  const [from, edge] = box.y > tile.y ? [tile.y + tile.h, box.y] : [tile.y, box.y + box.h];
  return (
    <svg className="map-rule-tether" aria-hidden="true">
      <path d={`M${x} ${from}V${end === x ? edge : box.y + box.h / 2}H${end}`} />
      <circle cx={x} cy={from} r={3} />
    </svg>
  );
}

interface Props {
  /** At least one. All are about the same Pod. */
  readonly rulings: readonly Ruling[];
  readonly layout: Layout;
  /** Changes when anything on the map may have moved. */
  readonly version: unknown;
  /** Returns what a rule's button does. */
  readonly showHow?: (ruling: Ruling) => LaidRule['showHow'];
  /** Gets the places of the rules, which may then dock below the map. Without it, a rule that finds no space is not drawn. */
  readonly onPlaced?: (spots: readonly RuleSpot[]) => void;
}

/** Draws decisions on the map: at their Pod, or on each node that was compared. */
export function MapRules({ rulings, layout, version, showHow, onPlaced }: Props) {
  const { t } = useTranslation('ruleMarks');
  const [probe, setProbe] = useState<HTMLElement | null>(null);
  const [measured, setMeasured] = useState<Measured>();
  const [selected, select] = useState('');
  const [distant, setDistant] = useState<Rect>();
  const take = useCallback(
    (spots: readonly RuleSpot[]) => {
      setDistant(spots.find((spot) => spot.isAway ?? spot.isDocked)?.box);
      onPlaced?.(spots);
    },
    [onPlaced],
  );
  const canDock = onPlaced !== undefined;
  useLayoutEffect(() => {
    if (!probe) return undefined;
    const update = (): void => setMeasured(measure(probe, layout, canDock ? TAKEN : TAKEN_LIVE));
    update();
    // The live map moves its nodes to a new layout only after this render.
    const frame = canDock ? 0 : requestAnimationFrame(update);
    return () => cancelAnimationFrame(frame);
    // oxlint-disable-next-line react/exhaustive-effect-dependencies -- a new version has moved the tiles or the labels
  }, [probe, layout, version, canDock]);
  const tile = measured?.pods.get(podOf(rulings[0]!) ?? '');
  const rules = useMemo(() => {
    const drawn = rulings.flatMap((ruling) =>
      drawRuling(ruling, t).map((rule) => ({ ruling, rule })),
    );
    return drawn.flatMap(({ ruling, rule }): LaidRule | [] => {
      if (!canDock && podOf(ruling) && !tile) return [];
      const node = ruling.rule === 'budget' ? ruling.found.node : rule.place;
      const anchor = tile ?? layout.places.get(parseKey(node).name);
      // Every node lacks room, and in a still the one that lacks the least shows that best.
      const isShown = !canDock || ruling.rule !== 'room' || rule.place === ruling.place;
      if (!anchor || !isShown) return [];
      // The pairs of neighbouring nodes stand side by side. On the live map, they drop no word for that.
      const width = canDock ? anchor.w : Math.max(LABELLED_FROM, anchor.w - 2 * NODE_INSET);
      const widthMax = !tile && rule.body?.is === 'pair' ? width : undefined;
      return {
        rule,
        anchor,
        widthMax,
        edge: tile ? 'side' : 'inside',
        isOpen: true,
        showHow: showHow?.(ruling),
      };
    });
  }, [rulings, tile, layout, canDock, showHow, t]);
  const { width, height } = layout;
  const home = tile ?? (rules.length === 1 ? rules[0]!.anchor : undefined);
  const ground = useMemo(
    () =>
      measured && {
        area: rectAt(0, 0, width, height),
        taken: measured.taken,
        foreign: home ? [...layout.places.values()].filter((box) => !overlaps(box, home)) : [],
        dock: onPlaced && { x: DOCK_GAP, y: height + DOCK_GAP },
      },
    [measured, home, layout, width, height, onPlaced],
  );
  return (
    <>
      <span ref={setProbe} className="map-rules-probe" style={{ width }} />
      {ground && (
        <RuleLayer {...{ rules, ground, selected }} onPlaced={take} onSelect={select}>
          {tile && distant && <Tether tile={tile} box={distant} />}
        </RuleLayer>
      )}
    </>
  );
}
