import type { MemberState } from '../../../../protocol/failover.ts';
import type { Painted } from '../../../base/draw/shapes.tsx';
import { At, Disc, Line, Sign, Text } from '../../../base/draw/shapes.tsx';
import type { MarkName } from '../../../base/kit/marks.ts';
import { isRunning } from './electionBeats.ts';
import type { RingLayout } from './ringLayout.ts';

export interface RingProps {
  readonly members: readonly MemberState[];
  readonly layout: RingLayout;
}

const ROLE_MARKS = {
  leader: 'e-lead',
  follower: 'e-follow',
  preCandidate: 'e-cand',
  candidate: 'e-cand',
} as const;

/** The disc of a member, where its mark is not that of a follower. */
const DISCS: Partial<Record<MarkName, Painted>> = {
  'e-lead': { fill: 'raft 20', width: 5 },
  'e-cand': { dashed: true },
  'e-noq': { tone: 'fail' },
  'e-learn': { width: 1.5 },
  'e-new': { fill: 'canvas', tone: 'wait', dashed: true },
  'c-down': { fill: 'canvas', tone: 'line-3', dashed: true },
};

/** Draws a line between each two members; it is dashed where no message passes. */
export function MemberRingLinks({
  members,
  layout: { places },
  thin,
}: RingProps & { readonly thin?: boolean }) {
  const pairs = places.flatMap((a, i) =>
    places.slice(0, i).map((b, j) => ({
      d: `M${a.join()}L${b.join()}`,
      works: members[i]!.reaches.includes(j) || members[j]!.reaches.includes(i),
    })),
  );
  const path = (works: boolean): string =>
    pairs.flatMap((p) => (p.works === works ? p.d : [])).join('');
  // Raft's double line needs more room than many members leave.
  const isDouble = members.length <= 4 && !thin;
  return (
    <>
      <Line path={path(false)} tone="line-3" width={2} dashed />
      <Line path={path(true)} tone="raft" width={isDouble ? 9 : 2} />
      {isDouble && <Line path={path(true)} tone="panel" width={3.4} />}
    </>
  );
}

/** Draws the members with the marks of their roles. With `quorum`, those without one are red. */
export function MemberRing({
  members,
  layout,
  quorum = 0,
}: RingProps & { readonly quorum?: number }) {
  const { places, radius } = layout;
  const markOf = (m: MemberState): MarkName => {
    if (!isRunning(m)) return m.condition === 'unstarted' ? 'e-new' : 'c-down';
    if (m.isLearner) return 'e-learn';
    return m.role !== 'leader' && m.reaches.length < quorum ? 'e-noq' : ROLE_MARKS[m.role];
  };
  return members.map((m, i) => {
    const mark = markOf(m);
    return (
      <At key={m.machine} at={places[i]!}>
        <Disc at={[0, 0]} radius={radius} fill="panel" tone="raft" width={3} {...DISCS[mark]} />
        <Sign name={mark} at={[0, -radius * 0.36]} size={radius * 0.62} />
        <Text
          at={[0, radius * 0.32]}
          align="middle"
          size={Math.max(21, radius * 0.44)}
          tone={mark === 'c-down' ? 'ink-3' : 'ink-1'}
          max={radius * 1.7}
          whole
        >
          {m.machine}
        </Text>
      </At>
    );
  });
}
