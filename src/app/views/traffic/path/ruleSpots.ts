import type { PathRule } from '../../../../protocol/requestPath.ts';
import type { Drawing } from './drawing.ts';
import type { Box } from './geometry.ts';
import {
  barBox,
  boxAround,
  CELL,
  cellBox,
  contactAt,
  DICE,
  HUB,
  MIDDLE,
  REDIRECT,
  rungBox,
  STOP,
} from './geometry.ts';
import { isStack, numberOf } from './layout.ts';
import { passedBars } from './places.ts';

/** A part of the picture that opens a rule. */
export interface RuleSpot {
  readonly kind: 'rung' | 'exit' | 'server' | 'cell' | 'die' | 'stop';
  readonly name: string;
  readonly box: Box;
  readonly rule: PathRule;
}

type Candidate = Omit<RuleSpot, 'rule'> & { readonly rule: PathRule | undefined };

function ofLookup({ setting }: Drawing): readonly Candidate[] {
  const { mode, entries, own, picker, service } = setting;
  const spots = (list: typeof entries, kind: RuleSpot['kind'], boxOf: (i: number) => Box) =>
    list.map(({ index, address, rule }, i): Candidate => {
      const name = kind === 'rung' ? `${index + 1}: ${address || 'NodePorts'}` : address;
      return { kind, name, box: boxOf(i), rule };
    });
  const found = entries.filter((e) => e.index === own);
  switch (mode) {
    case 'iptables':
      return spots(entries, 'rung', rungBox);
    case 'userspace': {
      const bars = passedBars(setting);
      return [
        ...spots(bars, 'rung', (i) => {
          const box = barBox(i + 5 - bars.length);
          return { ...box, y: box.y - 5, height: 20 };
        }),
        ...spots(found, 'rung', () => boxAround(REDIRECT, 116, 32)),
      ];
    }
    case 'ipvs': {
      const box = boxAround([HUB[0] - 8, MIDDLE - 36], 150, 116);
      return [{ kind: 'server', name: service.address, box, rule: picker }];
    }
    case 'nftables':
      return [
        ...spots(found, 'cell', () => boxAround(CELL, 40)),
        { kind: 'die', name: '', box: boxAround([DICE - 8, MIDDLE], 60), rule: picker },
        ...spots(entries.slice(found.length), 'cell', cellBox),
      ];
  }
}

/** Returns the rungs, dice, dial and cells of a picture with their rules. */
export function ruleSpots(d: Drawing): readonly RuleSpot[] {
  const { mode, backends } = d.setting;
  const exits = d.exits.map((card): Candidate => {
    const box = boxAround(mode === 'ipvs' ? contactAt(card.exit) : [DICE, card.exit], 44);
    const rule = isStack(card) ? undefined : backends[card.members[0]!]!.rule;
    return { kind: 'exit', name: numberOf(card), box, rule };
  });
  const box = boxAround([STOP[0] + 76, STOP[1]], 92, 32);
  const rule = d.steps[d.indexOf('stop')]?.attempt.rule;
  const all = [...ofLookup(d), ...exits, { kind: 'stop', name: '', box, rule } as const];
  return all.filter((s): s is RuleSpot => s.rule !== undefined);
}
