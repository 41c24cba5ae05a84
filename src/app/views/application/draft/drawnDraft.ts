import type { AppWorkload } from '../../../../protocol/application.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import type { Draft } from '../../../base/stores/draftStore.ts';
import { ownNamespaces } from '../applicationStatus.ts';
import { changesBetween, writableKeys } from '../diagram/changes/changesBetween.ts';
import { subjectOf } from '../diagram/changes/lastAction.ts';
import type { Sheet } from '../diagram/layout/Sheet.ts';
import type { DraftState } from '../diagram/states.ts';
import { ruleRoomOf } from '../rules/diagramRules.ts';
import { foreseenChips } from './foreseenChips.ts';
import { markDraft } from './markDraft.ts';
import { withOutlines } from './withOutlines.ts';
import { withoutGenerated } from './withoutGenerated.ts';

/** Returns the objects that would not be created, each with the field that it needs, or '' if it is refused. */
function outlinesOf({ facts, effects, unfinished }: Draft): Map<string, string> {
  const drawn = new Set(writableKeys(facts));
  const refused = (effects?.rulings ?? []).flatMap(({ outcome, subject }) =>
    outcome === 'refused' && subject.attempt === 'create' ? { key: subject.key, needs: '' } : [],
  );
  return new Map(
    [...refused, ...unfinished]
      .filter(({ key }) => !drawn.has(key) && parseKey(key).namespace !== '')
      .map(({ key, needs }) => [key, needs]),
  );
}

/** Pods that stay keep their slots, and new ones take those of the Pods that they replace. */
function slotsAfter({ pods }: AppWorkload, former: readonly string[]): string[] {
  const keys = pods.map(({ key }) => key);
  const added = keys.filter((key) => !former.includes(key));
  const kept = former.map((key) => (keys.includes(key) ? key : (added.shift() ?? key)));
  return [...kept, ...added];
}

/** Returns a draft as a state of the diagram. */
export function drawnDraft(draft: Draft): DraftState {
  const { before, effects, renamed } = draft;
  const { facts, findings, newPods } = withoutGenerated(draft);
  const objects = changesBetween(before, facts, {
    of: 'moments',
    written: [],
    ...effects,
    marksFirst: true,
  });
  const added = [...objects].flatMap(([key, { is }]) => (is === 'new' ? key : []));
  const created = new Set([...added, ...newPods]);
  const ports = before.namespaces.flatMap((ns) => ns.services.flatMap((s) => s.ports));
  const nodePorts = new Set([...ports.map((port) => port.nodePort), ...(draft.nodePorts ?? [])]);
  const outlines = outlinesOf(draft);
  const subject = [...(effects ? subjectOf(effects) : []), ...outlines.keys()];
  const ruleRoom = ruleRoomOf(draft.rules);
  const whole = withOutlines(facts, [...outlines.keys()]);
  const names = whole.namespaces.flatMap((ns) => ns.workloads.map((w) => `${ns.name}/${w.name}`));
  return {
    facts: whole,
    chip: foreseenChips(names),
    outcome: draft.facts,
    findings,
    changes: { objects, side: 'both' },
    rules: { ...draft.rules, effects },
    ruleRoom,
    subject,
    renamed,
    slotsAfter,
    isFirst: ownNamespaces(before).length === 0,
    isEmpty:
      ownNamespaces(facts).length + outlines.size + objects.size + ruleRoom.framed.length === 0,
    part: { created, nodePorts, finish: (sheet: Sheet) => markDraft(sheet, created, outlines) },
  };
}
