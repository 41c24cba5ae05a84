import type { Application, AppNamespace } from '../../../../../protocol/application.ts';
import type { GatewayPart, Setting } from './Drawing.ts';
import { namespaceInKey } from './keys.ts';
import { type Column, FRAME_PADDING, Sheet } from './Sheet.ts';
import { shownCalls } from './spoken.ts';
import { symptomsOf } from './symptoms.ts';
import { padded, unitedNamespace } from './united.ts';
import {
  isOpenToOutside,
  missingService,
  routedIn,
  type Unit,
  unitKeys,
  unitsOf,
  withBackends,
  withWaitingService,
} from './units.ts';

/** A Namespace that is to be arranged. Its units are those of all states that share the layout. */
export interface Frame extends Pick<Sheet, 'ns' | 'setting' | 'versions' | 'united'> {
  readonly units: readonly Unit[];
  /** Returns a unit with its objects as they are in the drawn state. */
  readonly own: (unit: Unit) => Unit;
  /** The keys of what only other states have. */
  readonly vacant: readonly string[];
  /** The units that a wire from an entrance or the browser leads to. */
  readonly entered: Set<Unit>;
  /** The x of the first column, and the width that the columns and their gutters have. */
  readonly x: number;
  readonly room: number;
  readonly gateways: GatewayPart | undefined;
  /** The column of the entrances, if they are not above the others. */
  readonly entrances?: Column;
}

const NO_GATEWAYS = { gateways: [], routes: [], grants: [] };

/** Returns one state of a Namespace as it is shown, with the keys of the Services that its routes name. */
function shownOf(facts: AppNamespace, setting: Setting, left: number) {
  const gateways = facts.gatewayApi && setting.gatewayPicture?.(facts, setting, left);
  const rest = gateways ? { ...facts, shelf: gateways.shelf } : facts;
  const ns = setting.reached ? symptomsOf(rest, setting.reached) : rest;
  const near = (gateways?.backends ?? []).filter((key) => namespaceInKey(key) === ns.name);
  const routed = setting.brevity?.endsAt === 'entrances' ? [] : [...routedIn(ns), ...near];
  return { ns, gateways, routed };
}

type Shown = ReturnType<typeof shownOf>;

/** Returns the Gateways and routes of a state, with the room that any state needs for its own. */
function gatewaysAmong({ ns, gateways }: Shown, all: readonly Shown[]): GatewayPart | undefined {
  const parts = all.flatMap((state) => state.gateways ?? []);
  if (parts.length === 0) return undefined;
  return {
    shelf: ns.shelf,
    backends: [...new Set(parts.flatMap(({ backends }) => backends))],
    beside: Math.max(...parts.map(({ beside }) => beside)),
    draw: (sheet) => gateways?.draw(sheet) ?? 0,
    finish: (sheet) => gateways?.finish(sheet),
  };
}

/** Returns the keys of what a state draws in the cells of a frame. */
function presentIn({ ns, routed }: Shown, setting: Setting): ReadonlySet<string> {
  return new Set([
    ...[...ns.entrances, ...ns.services, ...ns.workloads].map(({ key }) => key),
    // In another state, a controller's Pod may be a workload of its own.
    ...ns.workloads.flatMap(({ pods }) => pods.map(({ key }) => key)),
    ...(setting.reached ? [] : routed),
    ...shownCalls(setting).flatMap(({ service, missing }) => (missing ? service : [])),
  ]);
}

/** Returns a Namespace with its units. */
export function frameOf(facts: AppNamespace, setting: Setting): Frame {
  const { left } = new Sheet(facts, setting);
  const shownIn = ({ namespaces }: Application): Shown[] =>
    namespaces.filter(({ name }) => name === facts.name).map((ns) => shownOf(ns, setting, left));
  const [earlier, later] = [setting.earlier.flatMap(shownIn), setting.later.flatMap(shownIn)];
  const hasBand = [...earlier, ...later].some((state) => state.gateways);
  const shown = shownOf(hasBand ? { gatewayApi: NO_GATEWAYS, ...facts } : facts, setting, left);
  const all = [...earlier, shown, ...later];
  const versions = all.map(({ ns }) => ns);
  const united = unitedNamespace(versions);
  const gateways = gatewaysAmong(shown, all);
  const routed = new Set(all.flatMap((state) => state.routed));
  const grouped = unitsOf(united, setting.reached ? [] : routed);
  const local = setting.leavesRoom ? withWaitingService(grouped) : grouped;
  const calls = shownCalls({ calls: setting.settled, reached: setting.reached });
  const hasBackends = setting.isFixed ?? !setting.brevity?.endsAt;
  const units = withBackends(local, (hasBackends && gateways?.backends) || []);
  const entered = new Set(
    units.filter(
      (u) => u.isRouted ?? u.services.some((s) => routed.has(s.key) || isOpenToOutside(s)),
    ),
  );
  const present = presentIn(shown, setting);
  const vacant = [
    ...units.flatMap(unitKeys),
    ...united.entrances.map(({ key }) => key),
    ...calls.flatMap(({ service, missing }) => (missing ? service : [])),
  ].filter((key) => !present.has(key));
  const ns = padded(shown.ns, united);
  const services = new Map(ns.services.map((s) => [s.key, s]));
  const workloads = new Map(ns.workloads.map((w) => [w.key, w]));
  const existing = new Set(shown.ns.services.map(({ key }) => key));
  const isMissing = (key: string): boolean => present.has(key) && !existing.has(key);
  const own = (unit: Unit): Unit => ({
    ...unit,
    services: unit.services.map(
      ({ key }) => (isMissing(key) ? undefined : services.get(key)) ?? missingService(key),
    ),
    workloads: unit.workloads.map(({ key }) => workloads.get(key)!),
  });
  const x = gateways?.beside || left + FRAME_PADDING;
  const room = setting.width - x + 22;
  return { ns, setting, versions, united, units, own, vacant, entered, x, room, gateways };
}
