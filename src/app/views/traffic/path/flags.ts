import type { Point } from '../../../base/kit/geometry.ts';
import type { Drawing } from './drawing.ts';
import type { Step } from './steps.ts';
import { ipOf } from './steps.ts';

/** An address on a flag. With `old`, that one is struck out above it. */
export interface FlagRow {
  readonly key: 'to' | 'from' | 'connect' | '';
  readonly value: string;
  readonly old?: string;
}

/** The label of a packet. */
export interface Flag {
  readonly rows: readonly FlagRow[];
  readonly side: 'left' | 'right' | 'above' | 'below';
  /** The parts of the step after which it appears, and after which old addresses are struck out. */
  readonly showsAt?: number;
  readonly changesAt?: number;
  /** A fixed place; without one, the flag travels with the packet. */
  readonly stays?: Point;
  /** Its type shrinks so that it is no wider than this. */
  readonly room?: number;
  /** It ends before this x. The default is the end of the opened node. */
  readonly right?: number;
}

/** From the middle of a die to the end of its odds, with the gaps beside a flag. */
const ODDS_W = 84;

function changed(key: FlagRow['key'], old: string, value: string): FlagRow {
  return old === value ? { key, value } : { key, value, old };
}

/** Returns the place of a flag on kube-proxy's second connection. If it touched the first, it would seem to join them. */
function atDial({ plan: { arch, bends, dialFlag, upright } }: Drawing): Omit<Flag, 'rows'> {
  if (upright) return { side: 'left', stays: [arch.down + 14, dialFlag] };
  const right = bends[0] - 8;
  return { side: 'below', stays: [arch.down, dialFlag], right, room: right - arch.up - 14 };
}

/** Returns a flag that has changed in an earlier step. */
const settled = ({ changesAt: _, ...flag }: Flag): Flag => flag;

function ofReply(d: Drawing, { attempt }: Step): readonly Flag[] {
  const { first, dials } = d.request!;
  const rows = [changed('from', first.translated.to, (d.hooks ? first.translated : first.sent).to)];
  if (dials.length === 0) return [{ rows, side: 'right', changesAt: 0.5 }];
  // Each of userspace's two connections has its own source.
  return [
    { rows: [{ key: 'from', value: attempt.translated.to }], ...atDial(d) },
    { rows, side: 'right', stays: [d.plan.spine, d.plan.border], showsAt: 0.55, changesAt: 0.75 },
  ];
}

/** Returns the place of a flag at the gate. It leaves the dice in view. */
function atGate(d: Drawing, { attempt }: Step): Omit<Flag, 'rows'> {
  const isTop = !d.plan.upright && d.cardOf(attempt)?.exit === 0;
  const room = d.plan.large ? d.plan.others - d.plan.dice - ODDS_W : Infinity;
  return { side: isTop ? 'below' : 'above', room };
}

/** Returns the flags that a step raises. */
export function flagsOf(d: Drawing, step: Step): readonly Flag[] {
  const { translated, end } = step.attempt;
  const isCall = d.isCall(step);
  const sent = d.hooks && !isCall ? translated : step.attempt.sent;
  const key = isCall ? 'connect' : 'to';
  const { dials, laterTo } = d.request!;
  const asked: readonly FlagRow[] = [{ key, value: sent.to }];
  const to = changed(key, sent.to, translated.to);
  const atDoor = { side: 'right', stays: [d.plan.spine, d.plan.border] } as const;
  switch (step.kind) {
    case 'send':
      return [{ rows: asked, side: 'right' }];
    case 'find':
      if (!d.traits.relays) return [{ rows: asked, ...atDoor }];
      return [{ rows: [to], ...atDoor, changesAt: 0.9 }];
    case 'dnat': {
      const from = changed('from', ipOf(sent.from), ipOf(translated.from));
      // In a small picture a flag at the gate would hide the dice. A socket changes at its client.
      if (isCall || (!d.plan.large && !from.old))
        return [{ rows: [to], ...atDoor, changesAt: 0.4 }];
      return [{ rows: from.old ? [from, to] : [to], ...atGate(d, step), changesAt: 0.4 }];
    }
    case 'track':
      return [{ rows: [changed('to', sent.to, laterTo ?? sent.to)], ...atDoor, changesAt: 0.6 }];
    case 'arrive':
    case 'miss': {
      if (d.hooks && !d.bypasses && d.plan.large && end !== 'egress') {
        const stays = d.onExit(d.plan.translated + 16, d.cardOf(step.attempt)?.exit);
        return [
          ...flagsOf(d, d.steps[d.indexOf('dnat')]!).map(settled),
          { rows: asked, ...atGate(d, step), stays },
        ];
      }
      const from = { key: 'from', value: ipOf(translated.from) } as const;
      const rows = [from, { key: 'to', value: translated.to } as const];
      return dials.length > 0 ? [{ rows, ...atDial(d) }] : [];
    }
    case 'reply':
      return ofReply(d, step);
    case 'fail':
      if (dials.length > 0 || end === 'accepted') return [];
      if (isCall) return [{ rows: [{ key, value: 'EHOSTUNREACH' }], side: 'right' }];
      return [{ rows: [{ key: '', value: end === 'refused' ? 'RST' : 'ICMP' }], side: 'right' }];
    default:
      return [];
  }
}

/** Returns the index of the step whose flags show at the current beat, or -1. */
export function flaggedStep(d: Drawing): number {
  for (let i = d.rests ? -1 : d.beat; i >= 0; i--) {
    const step = d.steps[i]!;
    if (flagsOf(d, step).length > 0) return i;
    const hidesFlag = step.attempt.end === 'egress' && step.kind === 'miss';
    if (hidesFlag || step.kind === 'climb' || step.kind === 'bounce' || step.kind === 'fail') break;
  }
  return -1;
}
