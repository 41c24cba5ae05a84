import { useTranslation } from 'react-i18next';
import type { Replication } from '../../../../protocol/scenes.ts';
import { At, Line, Panel, Sign, Text } from '../../../base/draw/shapes.tsx';
import type { Vote } from '../stage/Votes.tsx';
import { Votes } from '../stage/Votes.tsx';
import { isRunning } from '../election/electionBeats.ts';
import type { SketchProps } from '../stage/sketchScene.tsx';
import type { WriteBeat } from './writeBeats.ts';

type Props = SketchProps<Replication, WriteBeat>;

const VERDICTS = {
  open: ['pending', 'wait'],
  committed: ['ready', 'ok'],
  failed: ['error', 'fail'],
} as const;
const ROW = 276;

/** A seat for each voter: the leader first, then in the order of the confirmations. */
function Voters({ facts: { copies, quorum }, beat: { members, confirmed, verdict } }: Props) {
  const { t } = useTranslation('write');
  const rank = (i: number): number => copies[i]!.confirmed ?? Number.MAX_SAFE_INTEGER;
  const others = [...members.keys()]
    .filter((i) => !members[i]!.isLearner)
    .sort((a, b) => rank(a) - rank(b));
  const voters = [...new Set([...confirmed, ...others])];
  const pitch = Math.min(92, ROW / voters.length);
  const tone = verdict === 'committed' ? 'ok' : 'ink-2';
  const votes = voters.map((member): Vote => {
    const counts = confirmed.includes(member);
    const mark = counts ? 'm-app' : isRunning(members[member]!) ? undefined : 'c-down';
    return { counts, mark, name: members[member]!.machine };
  });
  return (
    <>
      <At at={[0, 82]}>
        <Votes {...{ votes, quorum, pitch, tone }} />
      </At>
      <Text at={[Math.max(62, (quorum * pitch) / 2 - 5), 160]} align="middle" tone={tone}>
        {t('quorum', { quorum })}
      </Text>
    </>
  );
}

/** Counts the members that are known to have the entry. */
export function WriteTally(props: Props) {
  const { t } = useTranslation('write');
  const { beat, upright, isLow } = props;
  const [mark, tone] = VERDICTS[beat.verdict];
  if (isLow)
    return (
      <At at={[12, 738]}>
        <Panel size={[576, 60]} />
        <Text at={[16, 30]} size={22} tone="ink-2" max={200}>
          {t('confirmed')}
        </Text>
        <Text at={[290, 30]} align="middle" size={28} tone="raft" max={140}>
          {t('count', beat.params)}
        </Text>
        <Sign name={mark} at={[388, 30]} size={30} />
        <Text at={[410, 30]} tone={tone} max={160}>
          {t(`verdict.${beat.verdict}`)}
        </Text>
      </At>
    );
  return (
    <At at={upright ? [12, 740] : [902, 130]}>
      <Panel size={upright ? [576, 212] : [330, 500]} />
      <Text at={[24, 40]} tone="ink-2" max={250}>
        {t('confirmed')}
      </Text>
      <Text
        at={[24, upright ? 102 : 118]}
        size={upright ? 56 : 76}
        max={upright ? 230 : 280}
        tone={beat.confirmed.length > 0 ? 'raft' : 'ink-3'}
      >
        {t('count', beat.params)}
      </Text>
      <At at={upright ? [282, 24] : [24, 186]}>
        <Voters {...props} />
      </At>
      {!upright && <Line path="M24 392H306" tone="line-1" />}
      <At at={[24, upright ? 168 : 446]}>
        <Sign name={mark} at={[20, 0]} size={40} />
        <Text at={[50, 0]} size={upright ? 32 : 38} tone={tone}>
          {t(`verdict.${beat.verdict}`)}
        </Text>
      </At>
    </At>
  );
}
