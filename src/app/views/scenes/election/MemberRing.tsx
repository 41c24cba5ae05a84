import type { MemberState } from '../../../../protocol/failover.ts';
import type { MarkName } from '../../../base/kit/marks.ts';
import { MarkAt } from '../stage/MarkAt.tsx';
import { isRunning } from './electionBeats.ts';
import type { RingLayout } from './ringLayout.ts';
import './memberRing.css';

interface Props {
  readonly members: readonly MemberState[];
  readonly layout: RingLayout;
}

const ROLE_MARKS = {
  leader: 'e-lead',
  follower: 'e-follow',
  preCandidate: 'e-cand',
  candidate: 'e-cand',
} as const;

/** Draws a line between each two members; it is dotted where no message passes. */
export function MemberRingLinks({
  members,
  layout: { places },
  thin,
}: Props & { readonly thin?: boolean }) {
  const pairs = places.flatMap((a, i) =>
    places.slice(0, i).map((b, j) => ({
      d: `M${a.x} ${a.y}L${b.x} ${b.y}`,
      works: members[i]!.reaches.includes(j) || members[j]!.reaches.includes(i),
    })),
  );
  const path = (works: boolean): string =>
    pairs.flatMap((p) => (p.works === works ? p.d : [])).join('');
  return (
    <g className={`member-links ${members.length > 4 || thin ? 'many' : ''}`}>
      <path className="broken" d={path(false)} />
      <path className="working" d={path(true)} />
      <path className="core" d={path(true)} />
    </g>
  );
}

/** Draws the members with the marks of their roles. With `quorum`, those without one are red. */
export function MemberRing({ members, layout, quorum = 0 }: Props & { readonly quorum?: number }) {
  const { places, radius } = layout;
  const markOf = (m: MemberState): MarkName => {
    if (!isRunning(m)) return m.condition === 'unstarted' ? 'e-new' : 'c-down';
    if (m.isLearner) return 'e-learn';
    return m.role !== 'leader' && m.reaches.length < quorum ? 'e-noq' : ROLE_MARKS[m.role];
  };
  return members.map((m, i) => {
    const { x, y } = places[i]!;
    const mark = markOf(m);
    return (
      <g key={m.machine} className={`ring-member ${mark}`} data-id={`scene-member/${m.machine}`}>
        <circle cx={x} cy={y} r={radius} />
        <MarkAt name={mark} at={{ x, y: y - radius * 0.36 }} size={radius * 0.62} />
        <text
          x={x}
          y={y + radius * 0.32}
          fontSize={Math.max(21, radius * 0.44) * Math.min(1, 6 / m.machine.length)}
        >
          {m.machine}
        </text>
      </g>
    );
  });
}
