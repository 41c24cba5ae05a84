import { useTranslation } from 'react-i18next';
import type { Ballot, Reply } from '../../../../protocol/failover.ts';
import type { Rect } from '../../../base/kit/geometry.ts';
import { At, Text } from '../../../base/draw/shapes.tsx';
import type { Vote } from '../stage/Votes.tsx';
import { Votes } from '../stage/Votes.tsx';
import { votersOf, votesOf } from './electionBeats.ts';
import { SideCard } from './SideCard.tsx';

interface Props {
  readonly ballots: readonly Ballot[];
  readonly quorum: number;
  /** The responses have arrived; until then a candidate has only its own vote. */
  readonly answered: boolean;
  readonly rect: Rect;
}

const ORDER: readonly Reply[] = ['own', 'yes', 'no', 'ignored', 'dropped', 'lost'];

/** Returns a seat for each member that has a vote. With `silent`, seats have names, and that word for no reply. */
function seatsOf({ kind, replies, after }: Ballot, answered: boolean, silent?: string): Vote[] {
  return [...replies.entries()]
    .filter(([, reply]) => reply !== 'none')
    .sort(([, a], [, b]) => ORDER.indexOf(a) - ORDER.indexOf(b))
    .map(([member, reply]) => {
      const counts = reply === 'own' || (answered && reply === 'yes');
      const yes = kind === 'pre' ? 'm-resp' : 'm-vote';
      const mark = counts ? yes : answered && reply === 'no' ? 'e-noq' : undefined;
      const word = answered && !mark && replies.length <= 4 ? silent : undefined;
      return { counts, mark, word, name: silent && after[member]!.machine };
    });
}

/** Draws the votes of each candidate against the majority. */
export function Tally({ ballots, quorum, answered, rect }: Props) {
  const { t } = useTranslation('election');
  const { kind, term, after, candidate } = ballots[0]!;
  const hasWon = (ballot: Ballot): boolean => answered && votesOf(ballot) >= quorum;
  const [isStrip, isSplit] = [rect.w > rect.h, ballots.length > 1];
  const isLarge = !isStrip && !isSplit;
  const width = (rect.w - 48) / (isStrip ? ballots.length : 1);
  const row = Math.min(80, (rect.h - 130) / ballots.length);
  const reached = ballots.some(hasWon);
  const [mark, tone] = reached ? (['ready', 'ok'] as const) : (['error', 'fail'] as const);
  return (
    <SideCard
      {...{ rect, term }}
      title={t(isSplit ? `tally.${kind}.all` : `tally.${kind}`, {
        candidate: after[candidate]!.machine,
      })}
      conclusion={{ text: t('majority', { quorum }), ...(answered && { mark, tone }) }}
    >
      {ballots.map((ballot, n) => {
        const votes = seatsOf(ballot, answered, isLarge ? t('silent') : undefined);
        const count = { votes: answered ? votesOf(ballot) : 1, all: votersOf(after) };
        const indent = isSplit ? 64 : 0;
        const pitch = Math.min(
          isLarge ? 102 : 38,
          (isLarge ? width - 8 : width - 136) / votes.length,
        );
        return (
          <At
            key={ballot.candidate}
            at={isStrip ? [n * width, 60] : [0, isLarge ? rect.h * 0.3 : 100 + n * row]}
          >
            {isSplit && (
              <Text at={[0, 0]} size={22} max={60}>
                {after[ballot.candidate]!.machine}
              </Text>
            )}
            <g data-id="scene/tally">
              <Text
                {...(isLarge
                  ? { at: [0, 0], size: 60 }
                  : { at: [width - 8, 0], size: 28, align: 'end' })}
                tone="raft"
                max={width - indent}
                whole
              >
                {t(isSplit ? 'tally.short' : 'tally', count)}
              </Text>
            </g>
            {!(isStrip && isSplit) && (
              <At at={[indent, isLarge ? 48 + pitch : pitch * 0.4]}>
                <Votes {...{ votes, quorum, pitch }} tone={hasWon(ballot) ? 'ok' : 'ink-2'} />
              </At>
            )}
          </At>
        );
      })}
    </SideCard>
  );
}
