import type { AnyMode } from '../../../../engine/network/latency/firstPacket.ts';
import { SERVICES_MAX } from '../services/serviceCount.ts';

/** The size of a row's drawing, and the height of the packet's line in the kernel. */
export const COURSE = { width: 372, height: 79, kernel: 55 } as const;

export const CLIENT_X = 16;
export const LADDER_X = 44;
export const RUNG_GAP = 6;

const RUNGS_MIN = 4;
const RUNGS_MAX = 35;

/** The geometry of one mode's drawing: user space above, kernel below. */
export interface Course {
  /** 0 for a mode without a list of rules. */
  readonly rungs: number;
  /** The centre of what picks the Pod: kube-proxy, a die or the dial. */
  readonly pickerX: number;
  readonly podX: number;
  /** SVG paths of the request and of its reply, which passes no rules. */
  readonly there: string;
  readonly back: string;
}

/** Returns the ladder's length. It is not to scale, so that a thousand Services already show. */
function rungsFor(services: number): number {
  return Math.round(RUNGS_MIN + (RUNGS_MAX - RUNGS_MIN) * Math.sqrt(services / SERVICES_MAX));
}

const down = (): string => `V${COURSE.kernel - 10}q0 10 10 10`;
const up = (x: number): string => `H${x - 10}q10 0 10 -10V26`;

/** Returns where a mode's parts are drawn, for a number of Services. */
export function courseOf(mode: AnyMode, services: number): Course {
  const rungs = mode === 'userspace' || mode === 'iptables' ? rungsFor(services) : 0;
  const ladderEnd = LADDER_X + rungs * RUNG_GAP;
  const start = `M${CLIENT_X} 26${down()}`;
  const home = `V32H${CLIENT_X}V26`;
  if (mode === 'userspace') {
    const [enters, leaves, podX] = [ladderEnd + 14, ladderEnd + 70, ladderEnd + 104];
    return {
      rungs,
      pickerX: (enters + leaves) / 2,
      podX,
      there: `${start}${up(enters)}V14H${leaves}${down()}${up(podX)}`,
      back: `M${podX} 26V${COURSE.kernel}H${leaves}V14H${enters}${home}`,
    };
  }
  const pickerX = { iptables: ladderEnd + 32, ipvs: 78, nftables: 112 }[mode];
  const podX = Math.max(150, pickerX + 38);
  return { rungs, pickerX, podX, there: `${start}${up(podX)}`, back: `M${podX} 26${home}` };
}
