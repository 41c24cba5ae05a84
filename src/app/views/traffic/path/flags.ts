import type { Drawing } from './drawing.ts';
import type { Point } from './geometry.ts';
import { DOWN, EXITS, LANE, SPINE } from './geometry.ts';
import type { Step } from './steps.ts';
import { ipOf } from './steps.ts';

/** An address on a flag. With `old`, that one is struck out above it. */
export interface FlagRow {
  readonly key: 'to' | 'from' | '';
  readonly value: string;
  readonly old?: string;
}

/** The label of a packet. */
export interface Flag {
  readonly rows: readonly FlagRow[];
  readonly side: 'left' | 'right' | 'above' | 'below';
  /** The part of the step after which old addresses are struck out. */
  readonly changesAt?: number;
  /** A fixed place; without one, the flag travels with the packet. */
  readonly stays?: Point;
}

const AT_SPINE: Point = [SPINE + 6, 312];

function changed(key: FlagRow['key'], old: string, value: string): FlagRow {
  return old === value ? { key, value } : { key, value, old };
}

function ofDial({ attempt: { translated } }: Step): Flag {
  const rows: readonly FlagRow[] = [
    { key: 'from', value: ipOf(translated.from) },
    { key: 'to', value: translated.to },
  ];
  return { rows, side: 'left', stays: [DOWN + 4, 284] };
}

function ofFailure({ attempt }: Step): Flag | undefined {
  if (attempt.end === 'accepted') return undefined;
  return { rows: [{ key: '', value: attempt.end === 'refused' ? 'RST' : 'ICMP' }], side: 'right' };
}

/** Returns the flag that a step raises; undefined when it has none of its own. */
export function flagOf(d: Drawing, step: Step): Flag | undefined {
  const { sent, translated } = step.attempt;
  const { first, dials, laterTo } = d.request!;
  const asked: readonly FlagRow[] = [{ key: 'to', value: sent.to }];
  const to = changed('to', sent.to, translated.to);
  switch (step.kind) {
    case 'send':
      return { rows: asked, side: 'right' };
    case 'find':
      if (d.setting.mode !== 'userspace') return { rows: asked, side: 'left', stays: AT_SPINE };
      return { rows: [to], side: 'left', stays: AT_SPINE, changesAt: 0.9 };
    case 'dnat': {
      const from = changed('from', ipOf(sent.from), ipOf(translated.from));
      const side = d.cardOf(step.attempt)?.exit === EXITS[0] ? 'below' : 'above';
      return { rows: from.old ? [from, to] : [to], side, changesAt: 0.4 };
    }
    case 'track': {
      const rows = [changed('to', sent.to, laterTo ?? sent.to)];
      if (dials.length > 0) return { rows, side: 'left', stays: AT_SPINE, changesAt: 0.5 };
      return { rows, side: 'above', stays: [744, LANE - 14], changesAt: 0.7 };
    }
    case 'arrive':
    case 'miss':
      return dials.length > 0 ? ofDial(step) : undefined;
    case 'reply':
      return {
        rows: [changed('from', translated.to, first.sent.to)],
        side: 'right',
        changesAt: 0.5,
      };
    case 'fail':
      return dials.length > 0 ? undefined : ofFailure(step);
    default:
      return undefined;
  }
}

/** Returns the index of the step whose flag shows at the current beat, or -1. */
export function flaggedStep(d: Drawing): number {
  if (d.quick) return -1;
  for (let i = d.beat; i >= 0; i--) {
    const step = d.steps[i]!;
    if (flagOf(d, step)) return i;
    const hidesFlag = step.attempt.end === 'egress' && step.kind === 'miss';
    if (hidesFlag || step.kind === 'climb' || step.kind === 'bounce' || step.kind === 'fail') break;
  }
  return -1;
}
