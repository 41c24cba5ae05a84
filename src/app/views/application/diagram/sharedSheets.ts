import type { Application, AppNamespace } from '../../../../protocol/application.ts';
import type { Setting } from './layout/Drawing.ts';
import { drawFrame } from './layout/frames.ts';
import type { Sheet } from './layout/Sheet.ts';
import { namespacesAmong, unitedCalls } from './layout/united.ts';
import type { Drafting } from './states.ts';

type Common = Omit<Setting, 'slots'>;

/** Returns the cluster's setting with places for the objects of a draft. */
export function withRoomFor(setting: Common, { facts, ruleRoom }: Drafting['draft']): Common {
  const { framed = [], refused = [] } = setting.ruleRoom ?? {};
  return {
    ...setting,
    later: [facts],
    settled: unitedCalls(setting.settled, facts.calls),
    ruleRoom: { framed: [...framed, ...ruleRoom.framed], refused },
  };
}

/** Returns a function that draws a Namespace of the cluster or of its draft, with the room that both need. `now` is from `withRoomFor`. */
export function sharedSheets(facts: Application, now: Setting, { draft, is }: Drafting) {
  const applied: typeof now = {
    ...now,
    earlier: [...now.earlier, facts],
    calls: draft.facts.calls,
    findings: draft.findings,
    changes: draft.changes,
    ruleRoom: { ...now.ruleRoom!, refused: draft.ruleRoom.refused },
    slots: (w) => draft.slotsAfter(w, now.slots(w)),
  };
  const drafted = { ...applied, later: [], draft: draft.part };
  const states = [
    { facts, setting: now },
    { facts: draft.facts, setting: drafted },
    { facts: draft.outcome, setting: applied },
  ];
  const shown =
    is === 'shown' ? drafted : is === 'applying' ? { ...now, awaited: draft.part.created } : now;
  return (ns: AppNamespace): Sheet => {
    const sketch = (state: (typeof states)[number]) =>
      drawFrame(namespacesAmong(state.facts, [], [ns.name])[0]!, {
        ...state.setting,
        isSketch: true,
      });
    now.reserved.settle(() => states.map(sketch));
    return drawFrame(ns, shown);
  };
}
