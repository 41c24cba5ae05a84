import type { Size } from '../../../../base/kit/geometry.ts';
import { withGonePods, workloadsOf } from '../../diagram/changes/withGonePods.ts';
import type { Setting } from '../../diagram/layout/Drawing.ts';
import { drawFrame } from '../../diagram/layout/frames.ts';
import { type Placed, stack } from '../../diagram/layout/places.ts';
import { Reserved } from '../../diagram/layout/Reserved.ts';
import { Slots } from '../../diagram/layout/Slots.ts';
import { namespacesAmong, unitedCalls } from '../../diagram/layout/united.ts';
import type { Wording } from '../../diagram/useWording.ts';
import { rulingsOf } from '../../rules/diagramRules.ts';
import type { Cut } from './cuts.ts';
import type { Stills } from './Stills.ts';

/** Returns the slots of each state. A Pod keeps its slot from one moment to the next. */
function slotsOf(stills: Stills, { states, brevity }: Cut): Setting['slots'][] {
  let slots = new Slots(() => 0);
  return states.map((state, i) => {
    const { changes } = stills.states[i]!;
    if (changes.side !== 'both') slots = new Slots(() => 0);
    slots.update(withGonePods(state, brevity?.isBare ? undefined : states[i - 1], changes));
    slots.closeGaps(Infinity);
    const rows = new Map(workloadsOf(state).map((w) => [w.key, slots.of(w)]));
    return ({ key }) => rows.get(key) ?? [];
  });
}

/** Lays the states of a cut out in a room. */
export class StateDrawer {
  readonly #stills: Stills;
  readonly #cut: Cut;
  readonly #settings: readonly Omit<Setting, keyof Size | 'reserved'>[];

  constructor(stills: Stills, cut: Cut, look: Wording & Pick<Setting, 'stacked'>) {
    const { states, brevity } = cut;
    const { ruleRoom } = stills;
    const slots = slotsOf(stills, cut);
    const settled = unitedCalls(...states.map(({ calls }) => calls));
    this.#stills = stills;
    this.#cut = cut;
    this.#settings = stills.states.map(({ findings, changes, rules }, i) => ({
      ...look,
      settled,
      findings,
      changes,
      ruleRoom,
      brevity,
      calls: states[i]!.calls,
      slots: slots[i]!,
      earlier: states.slice(0, i),
      later: states.slice(i + 1),
      hasPathRule: rulingsOf(rules)[0]?.rule === 'path',
      isFixed: true,
      reached: undefined,
    }));
  }

  /** Returns the frames of the last state alone, which are nearly as large as those of all. */
  sketch(room: Size): Placed[] {
    return this.#draw(this.#settings.length - 1, { ...room, isSketch: true }, new Reserved());
  }

  /** Returns the frames of each state. */
  drawAll(room: Size): Placed[][] {
    const reserved = new Reserved();
    return reserved.settle(() => this.#settings.map((_, i) => this.#draw(i, room, reserved)));
  }

  #draw(i: number, room: Size & Pick<Setting, 'isSketch'>, reserved: Reserved): Placed[] {
    const { states } = this.#cut;
    const setting = { ...this.#settings[i]!, ...room, reserved };
    const all = namespacesAmong(states[i]!, states, this.#stills.ruleRoom?.framed);
    return stack(all.map((ns) => drawFrame(ns, setting)));
  }
}
