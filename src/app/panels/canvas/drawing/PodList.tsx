import { use, useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import type { ObjectRow, PodRow } from '../../../../protocol/rows.ts';
import type { Rect } from '../../../base/kit/geometry.ts';
import { rectStyle } from '../../../base/kit/geometry.ts';
import { lookOf } from '../../../base/draw/things.ts';
import type { ArrangedPod, Arrangement, Tank } from '../../../base/graph/arrangePods.ts';
import { arrangePods, isPacked } from '../../../base/graph/arrangePods.ts';
import { Mark } from '../../../base/kit/Mark.tsx';
import { isSystem } from '../../../base/stores/isSystem.ts';
import { userOf } from '../localDisks.ts';
import { PodItem, usePodType } from './PodItem.tsx';
import { isAlwaysShown, isGuest } from '../shownPods.ts';
import { useGone } from './useGone.ts';
import { wavesIn } from './Water.tsx';
import { MapButton } from './MapButton.tsx';
import { MapControls } from './MapControls.ts';
import type { MachineProps } from './MachineProps.ts';

const FOLDED_PX = 22;
/** The width of the count of Pods, with its gap. */
const COUNT_PX = 37;
const TWO_ROWS_PX = 50;
const MARGINS_FROM_W = 130;

/** Returns whether every Pod has a row of its own. */
function isRoomy({ slots }: Arrangement): boolean {
  return slots.length > 0 && slots.every(({ size }) => size !== 'half' && !isPacked(size));
}

/** Arranges Pods and the outlines of deleted ones. Outlines give way before a Pod is only counted. */
function withOutlines(pods: readonly PodRow[], outlines: readonly ArrangedPod[], tank: Tank) {
  const all = arrangePods([...pods, ...outlines], tank);
  return all.more > 0 ? arrangePods(pods, tank) : all;
}

/** Arranges all Pods, or folds the healthy system Pods where they would crowd the user's. */
function withSystemPods(pods: readonly PodRow[], outlines: readonly ArrangedPod[], tank: Tank) {
  const all = withOutlines(pods, outlines, tank);
  const own = pods.filter((p) => isAlwaysShown(p) || p.uid === tank.selected);
  if (isRoomy(all) || own.length === pods.length) return { ...all, folded: 0 };
  const kept = [...own, ...outlines];
  const rest = arrangePods(kept, { ...tank, h: tank.h - FOLDED_PX });
  const fits = kept.length === 0 || isRoomy(rest);
  return fits
    ? { ...rest, folded: pods.length - own.length }
    : { ...withOutlines(own, outlines, tank), folded: 0 };
}

/** Arranges only the Pods in focus, if all together would lose their rows. */
function withOthersFolded(
  pods: readonly PodRow[],
  outlines: readonly ArrangedPod[],
  tank: Tank,
  { isOwn, always }: { readonly isOwn: (pod: PodRow) => boolean; readonly always: boolean },
) {
  const all = withOutlines(pods, outlines, tank);
  const own = pods.filter(isOwn);
  const helps = always || all.slots.some(({ size }) => isPacked(size));
  if (!helps || own.length === pods.length) return { ...all, folded: 0 };
  const rest = arrangePods([...own, ...outlines], { ...tank, h: tank.h - FOLDED_PX });
  if (rest.more === 0) return { ...rest, folded: pods.length - own.length };
  if (!always && all.more === 0) return { ...all, folded: 0 };
  // A low tank has no row to spare, so it counts the others beside its own Pods.
  const { slots, more } = arrangePods(own, { ...tank, w: tank.w - COUNT_PX });
  return {
    ...(more === 0 || always ? { slots, more: pods.length - slots.length } : all),
    folded: 0,
  };
}

interface Props extends MachineProps {
  readonly water: Rect;
  /** A disk right below the water. Its Pod sinks to it if each Pod has a row. */
  readonly volume: ObjectRow | undefined;
}

/** Renders a node's Pods in its water: one floats in the middle, more stack from the top. */
export function PodList({ machine, common, marks, card, layout, water, volume }: Props) {
  const { t } = useTranslation('canvas');
  const controls = use(MapControls);
  const { pods: facts, selected } = machine;
  const { system, namespace, labels } = common;
  const { isInFocus, foldsOthers: always = false } = marks;
  const { details } = layout;
  const all = useMemo(() => facts.map(({ row }) => row), [facts]);
  const lost = machine.node?.status === 'Unknown';
  // The control plane's tanks are low, so they leave out the cluster's own Pods with Details too.
  const guestsOnly = card.controlPlane && layout.rows.length > 0;
  const pods = useMemo(() => {
    const isShown = (p: PodRow): boolean =>
      guestsOnly ? isGuest(p) : details || isAlwaysShown(p) || p.uid === selected;
    return all.filter((p) => isShown(p) && (namespace === '' || p.namespace === namespace));
  }, [all, guestsOnly, details, selected, namespace]);
  const type = usePodType();
  const ruleHeight = Math.max(0, Math.min(marks.ruleHeight ?? 0, water.h - TWO_ROWS_PX));
  const deleted = marks.outlines.get(card.name);
  // A Pod that is still terminating has its own tile.
  const outlines = useMemo(
    () =>
      (deleted ?? [])
        .filter((p) => namespace === '' || p.namespace === namespace)
        .filter(({ uid }) => !all.some((p) => p.uid === uid)),
    [deleted, all, namespace],
  );
  const { slots, more, folded, waves, margin } = useMemo(() => {
    const arrange = (top: number, edge: number) => {
      const h = water.h - top - 2 * edge - ruleHeight;
      const tank = { w: water.w - 2 * edge, h, selected, lost, isSystem, labels, type };
      if (isInFocus)
        return {
          ...withOthersFolded(pods, outlines, tank, { isOwn: isInFocus, always }),
          waves: top,
          margin: edge,
        };
      const folds = !system && namespace === '';
      const arranged = folds
        ? withSystemPods(pods, outlines, tank)
        : { ...withOutlines(pods, outlines, tank), folded: 0 };
      return { ...arranged, waves: top, margin: edge };
    };
    if (isInFocus) return arrange(0, 1);
    const submerged = arrange(
      wavesIn(water),
      wavesIn(water) > 0 && water.w >= MARGINS_FROM_W ? 6 : 1,
    );
    // Pods cover the waves before they lose their rows.
    return submerged.slots.some(({ size }) => isPacked(size)) ? arrange(0, 1) : submerged;
  }, [
    pods,
    outlines,
    water,
    selected,
    lost,
    system,
    namespace,
    isInFocus,
    always,
    ruleHeight,
    labels,
    type,
  ]);
  // A Pod that keeps its slot as an outline does not fade out beside it.
  const gone = useGone(slots, facts, common.epoch).filter(
    ({ uid }) => !slots.some((slot) => slot.uid === uid),
  );
  const single = slots.length + gone.length === 1 && folded + more === 0;
  const moored = volume && isRoomy({ slots, more }) && userOf(volume, pods)?.uid;
  const ordered = slots.toSorted((a, b) => +(a.uid === moored) - +(b.uid === moored));
  return (
    <ul
      className={moored ? 'pods moored' : single ? 'pods single' : 'pods'}
      style={{
        ...rectStyle(water),
        padding: `${waves + margin}px ${margin}px ${moored ? 0 : margin + ruleHeight}px`,
      }}
      aria-label={t('podsOf', { node: card.name })}
    >
      {ordered.map(
        (slot) =>
          outlines.find(({ uid }) => uid === slot.uid)?.draw(slot) ?? (
            <PodItem
              key={slot.uid}
              {...slot}
              {...facts.find(({ row }) => row.uid === slot.uid)!}
              isSelected={slot.uid === selected}
              hasMenu={!layout.apiOnly}
              notes={marks.notes}
              {...{ lost, labels }}
            />
          ),
      )}
      {more > 0 && (
        <li className="more" title={t('morePods', { count: more })}>
          +{more}
        </li>
      )}
      {folded > 0 && (
        <li className="folded">
          <MapButton onClick={controls?.unfoldSystem}>
            {!isInFocus && <Mark name={lost ? 'unknown' : 'ready'} size={13} />}
            {t(isInFocus ? 'morePods' : 'systemPods', { count: folded })}
          </MapButton>
        </li>
      )}
      {gone.map((slot) => (
        <li
          key={`gone ${slot.uid}`}
          {...lookOf('pod', 'leaving', 'pod gone')}
          style={{ width: slot.w, height: slot.h }}
          aria-hidden="true"
        />
      ))}
    </ul>
  );
}
