import type { PathRule } from '../../../../protocol/requestPath.ts';
import type { Rect } from '../../../base/kit/geometry.ts';
import { rectAround } from '../../../base/kit/geometry.ts';
import type { Drawing } from './drawing.ts';
import { isStack } from './layout.ts';
import { backendCell, cellBox, contactAt, keyBox, redirectAt, verdictAt } from './places.ts';

/** A part of the picture that opens a rule. */
export interface RuleSpot {
  readonly kind: 'rung' | 'exit' | 'server' | 'cell' | 'die' | 'stop' | 'slot' | 'mapped';
  readonly name: string;
  readonly box: Rect;
  readonly rule: PathRule;
}

type Candidate = Omit<RuleSpot, 'rule'> & { readonly rule: PathRule | undefined };

function ofLookup(d: Drawing): readonly Candidate[] {
  const { mode, entries, own, picker, service } = d.setting;
  const rung = ({ index, address, rule }: (typeof entries)[number], box: Rect): Candidate => {
    return { kind: 'rung', name: `${index + 1}: ${address || 'NodePorts'}`, box, rule };
  };
  const found = entries.filter((e) => e.index === own);
  switch (mode) {
    case 'iptables':
      return d.rungs.map(({ entry, box }) => rung(entry, box));
    case 'userspace':
      return found.map((entry) => rung(entry, rectAround(redirectAt(d), 116, 32)));
    case 'ipvs': {
      const [x, y] = d.plan.dial.hub;
      const box = rectAround([x - 8, y - 32], 130, 104);
      return [{ kind: 'server', name: service.address, box, rule: picker }];
    }
    case 'nftables':
    case 'ebpf':
      return [
        ...entries.map(({ address: name, rule }, i): Candidate => {
          const box = i < found.length ? keyBox(d) : cellBox(d, i - found.length);
          return { kind: 'cell', name, box, rule };
        }),
        { kind: 'die', name: '', box: rectAround(d.onExit(d.plan.dice), 52), rule: picker },
      ];
  }
}

/** Returns the rungs, dice, dial and keys of the large picture with their rules. */
export function ruleSpots(d: Drawing): readonly RuleSpot[] {
  const exits = d.exits.flatMap((card): readonly Candidate[] => {
    const at = d.traits.hasVirtualServers
      ? contactAt(d, card.slot)
      : d.onExit(d.plan.dice, card.slot);
    const { rule, mapped } =
      (isStack(card) ? undefined : d.setting.backends[card.members[0]!]) ?? {};
    return [
      { kind: mapped ? 'slot' : 'exit', name: card.number, box: rectAround(at, 44), rule },
      { kind: 'mapped', name: card.number, box: backendCell(d, card.exit), rule: mapped?.rule },
    ];
  });
  const box = rectAround(verdictAt(d), 92, 32);
  const rule = d.steps[d.indexOf('stop')]?.attempt.rule;
  const all = [...ofLookup(d), ...exits, { kind: 'stop', name: '', box, rule } as const];
  return all.filter((s): s is RuleSpot => s.rule !== undefined);
}
