import { useTranslation } from 'react-i18next';
import type { Ballot, Reply } from '../../../../protocol/failover.ts';
import { Mark } from '../../../base/kit/Mark.tsx';
import { votersOf, votesOf } from './electionBeats.ts';

interface Props {
  readonly ballots: readonly Ballot[];
  readonly quorum: number;
  /** The responses have arrived; until then a candidate has only its own vote. */
  readonly answered: boolean;
  /** A line for each candidate, without the voters' names. */
  readonly compact: boolean;
}

const ORDER: readonly Reply[] = ['own', 'yes', 'no', 'ignored', 'dropped', 'lost'];

/** Renders a box for each member's vote; a line marks those that make a majority. */
function Votes({ ballot, quorum, answered, compact }: Omit<Props, 'ballots'> & { ballot: Ballot }) {
  const { t } = useTranslation('election');
  const boxes = ballot.replies
    .map((reply, i) => ({ reply, machine: ballot.after[i]!.machine }))
    .filter(({ reply }) => reply !== 'none')
    .toSorted((a, b) => ORDER.indexOf(a.reply) - ORDER.indexOf(b.reply))
    .map(({ reply, machine }) => {
      const isYes = reply === 'own' || (answered && reply === 'yes');
      const isNo = answered && reply === 'no';
      return (
        <div key={machine} className={`vote ${isYes ? 'yes' : ''}`}>
          <i>
            {isYes && <Mark name={ballot.kind === 'pre' ? 'm-resp' : 'm-vote'} />}
            {isNo && <Mark name="e-noq" />}
            {answered && !isYes && !isNo && !compact && t('silent')}
          </i>
          {!compact && machine}
        </div>
      );
    });
  const reached = answered && votesOf(ballot) >= quorum;
  return (
    <div className="votes">
      <div className={`needed ${reached ? 'enough' : ''}`}>{boxes.slice(0, quorum)}</div>
      <div>{boxes.slice(quorum)}</div>
    </div>
  );
}

/** Renders the votes of each candidate against the majority. */
export function Tally({ ballots, ...props }: Props) {
  const { t } = useTranslation('election');
  const { quorum, answered, compact } = props;
  const { kind, term, after, candidate } = ballots[0]!;
  const reached = answered && ballots.some((b) => votesOf(b) >= quorum);
  const title = ballots.length > 1 ? `tally.${kind}.all` : `tally.${kind}`;
  const size = compact ? 'compact' : after.length > 4 ? 'many' : '';
  return (
    <div className={`stage-card election-side tally ${size}`} data-members={after.length}>
      <header>
        <b>{t(title, { candidate: after[candidate]!.machine })}</b>
        <span>{t('term', { term })}</span>
      </header>
      {ballots.map((b) => (
        <div key={b.candidate} className="candidate">
          {ballots.length > 1 && <b>{after[b.candidate]!.machine}</b>}
          <strong data-id="scene/tally">
            {t(ballots.length > 1 ? 'tally.short' : 'tally', {
              votes: answered ? votesOf(b) : 1,
              all: votersOf(after),
            })}
          </strong>
          <Votes ballot={b} {...props} />
        </div>
      ))}
      <p className={`conclusion ${reached ? 'enough' : answered ? 'missed' : ''}`}>
        {answered && <Mark name={reached ? 'ready' : 'error'} size={26} />}
        {t('majority', { quorum })}
      </p>
    </div>
  );
}
