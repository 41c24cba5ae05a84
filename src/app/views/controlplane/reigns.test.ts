import { describe, expect, it } from 'vitest';
import type { ControlPlaneView, MemberRole, MemberView } from '../../../protocol/controlPlane.ts';
import { changeOf, chartStart } from './reigns.ts';

const S = 1_000_000;

type Role = readonly [seconds: number, role: MemberRole, term: number];

function view(now: number, ...members: readonly (readonly Role[])[]): ControlPlaneView {
  return {
    now: now * S,
    members: members.map((roles, i) => ({
      machine: `cp-${i + 1}`,
      roles: roles.map(([from, role, term]) => ({ from: from * S, role, term })),
    })) as unknown as readonly MemberView[],
  } as ControlPlaneView;
}

describe('the history of leaders', () => {
  const steady: readonly Role[] = [[0, 'follower', 1]];
  it('says since when the only leader has led', () => {
    const v = view(90, [...steady, [2, 'leader', 1]], steady);
    expect(changeOf(v)).toEqual({ is: 'since', machine: 'cp-1', at: 2 * S });
  });
  it('measures the time without a leader', () => {
    const old: readonly Role[] = [...steady, [2, 'leader', 1], [50, 'stopped', 1]];
    const next: readonly Role[] = [...steady, [51, 'candidate', 2], [52, 'leader', 2]];
    expect(changeOf(view(60, old, next))).toEqual({ is: 'gap', us: 2 * S });
    expect(changeOf(view(51, old, steady))).toEqual({ is: 'none', us: 1 * S });
  });
  it('sees two leaders when the old one is cut off', () => {
    const old: readonly Role[] = [...steady, [2, 'leader', 1], [53, 'follower', 1]];
    const next: readonly Role[] = [...steady, [52, 'leader', 2]];
    expect(changeOf(view(60, old, next))).toEqual({ is: 'two', us: 1 * S });
    expect(changeOf(view(52.5, old.slice(0, 2), next))).toEqual({ is: 'two', us: 0.5 * S });
  });
  it('begins the chart a little before what belongs together, and never before the cluster', () => {
    const old: readonly Role[] = [...steady, [2, 'leader', 1], [50, 'stopped', 1]];
    const next: readonly Role[] = [...steady, [51, 'candidate', 2], [52, 'leader', 2]];
    expect(chartStart(view(60, old, next))).toBe(48 * S);
    expect(chartStart(view(3, steady))).toBe(0);
  });
});
